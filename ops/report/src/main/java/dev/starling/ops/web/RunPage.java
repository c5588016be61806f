package dev.starling.ops.web;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.measure.LastLearners;
import dev.starling.measure.RunProgress;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.terminal.Console;
import dev.starling.ops.training.RunDisplay;
import dev.starling.ops.training.RunObserver;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.SplitTable;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The live page of a run that this process executes; serves nothing unless the user asked for a
 * page. Not thread-safe.
 */
public final class RunPage implements RunDisplay {
  private final RunDescription run;
  private final RunBoard board;
  private final Optional<WatchServer> server;
  private Optional<ClusterPoll> poll = Optional.empty();

  private RunPage(RunDescription run, RunBoard board, Optional<WatchServer> server) {
    this.run = run;
    this.board = board;
    this.server = server;
  }

  /**
   * Starts the server, if {@code request} asks for a page, and prints its address.
   *
   * @param interruption requested when a viewer presses Stop
   */
  public static RunPage open(TrainRequest request, Console console, Interruption interruption) {
    RunBoard board = new RunBoard(RunFacts.of(request.run(), null));
    Optional<WatchServer> server =
        request.web().map(address -> WatchServer.start(address, board, interruption::request));
    server.ifPresent(page -> PageAddress.tell(console, request.json(), page.url()));
    return new RunPage(request.run(), board, server);
  }

  @Override
  public void showPartitions(SplitTable table) {
    board.know(RunFacts.of(run, table));
  }

  @Override
  public RunObserver showing(Consumer<MetricsRow> rows) {
    return server.isEmpty() ? rows::accept : new Shown(rows);
  }

  @Override
  public void enter(String next) {
    poll.ifPresent(ClusterPoll::close);
    board.onSilence();
    board.enter(next, false);
  }

  @Override
  public void enter(String next, String stop) {
    board.enter(next, stop);
  }

  @Override
  public void advance(double share) {
    board.advance(share);
  }

  @Override
  public void offer(RunDirectory directory) {
    server.ifPresent(page -> board.finish(directory));
  }

  @Override
  public boolean hasStopped() {
    return server.map(WatchServer::hasStopped).orElse(false);
  }

  @Override
  public boolean isWatched() {
    return server.map(WatchServer::isWatched).orElse(false);
  }

  @Override
  public void awaitLastViewer(CountDownLatch enough) throws InterruptedException {
    if (server.isPresent()) {
      server.get().awaitLastViewer(enough);
    }
  }

  @Override
  public void close() {
    poll.ifPresent(ClusterPoll::close);
    server.ifPresent(WatchServer::close);
  }

  private final class Shown implements RunObserver {
    private final Consumer<MetricsRow> rows;
    private boolean hasBegun;

    Shown(Consumer<MetricsRow> rows) {
      this.rows = rows;
    }

    @Override
    public void accept(MetricsRow row) {
      if (!hasBegun) {
        hasBegun = true;
        board.enter("training", true);
      }
      board.add(row);
      rows.accept(row);
    }

    @Override
    public void onProgress(RunProgress progress) {
      board.add(progress);
    }

    @Override
    public void onLast(LastLearners last) {
      board.add(last);
    }

    @Override
    public void onPhase(String next) {
      board.enter(next, false);
    }

    @Override
    public void onEvent(double atSeconds, String text) {
      board.add(atSeconds, text);
    }

    @Override
    public void onCluster(Supplier<ClusterStatus> status) {
      poll = Optional.of(ClusterPoll.start(status, board::add, board::onSilence));
    }
  }
}
