package dev.starling.cluster.files;

import akka.actor.ActorSelection;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.pattern.Patterns;
import dev.starling.checkpoint.CheckpointSurvey;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.files.FileMessage.Call;
import dev.starling.cluster.files.FileMessage.Declined;
import dev.starling.cluster.files.FileMessage.FileChunk;
import dev.starling.cluster.files.FileMessage.FileEntry;
import dev.starling.cluster.files.FileMessage.FileSet;
import dev.starling.cluster.files.FileMessage.ListFiles;
import dev.starling.cluster.files.FileMessage.Listing;
import dev.starling.cluster.files.FileMessage.ReadFile;
import dev.starling.cluster.files.FileMessage.Store;
import dev.starling.cluster.files.FileMessage.SurveyCheckpoints;
import dev.starling.cluster.files.FileMessage.SurveyPage;
import dev.starling.data.Digests;
import dev.starling.data.LoadProgress;
import dev.starling.platform.Platform;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/**
 * Blocking access to another machine's {@link FileServer}. Every method throws a {@link
 * NodeException} that names the machine if it declines or does not answer.
 *
 * @param name the machine, for messages
 * @param server answers one request
 */
record RemoteFiles(String name, UnaryOperator<FileMessage> server) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** A message is lost if its connection has just broken. */
  private static final int MAX_ATTEMPTS = 3;

  static final Declined NO_ANSWER =
      new Declined("it did not answer within " + MAX_ATTEMPTS * TIMEOUT.toSeconds() + " s");

  /**
   * @param address a control address, as {@code HOST:PORT}
   */
  static RemoteFiles at(ActorSystem<?> system, String name, String address) {
    ActorSelection actor =
        Adapter.toClassic(system)
            .actorSelection(
                "akka://" + system.name() + "@" + address + "/system/" + FileServer.NAME);
    return new RemoteFiles(name, request -> ask(actor, request));
  }

  static RemoteFiles unreachable(String name) {
    return new RemoteFiles(name, request -> new Declined("it is unreachable"));
  }

  /**
   * Returns a view that fails at once if its name is in {@code silent}, and adds it after a
   * timeout.
   */
  RemoteFiles unlessIn(Set<String> silent) {
    return new RemoteFiles(
        name,
        request -> {
          FileMessage answer = silent.contains(name) ? NO_ANSWER : server.apply(request);
          if (answer.equals(NO_ANSWER)) {
            silent.add(name);
          }
          return answer;
        });
  }

  private static FileMessage ask(ActorSelection actor, FileMessage request) {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      try {
        return (FileMessage)
            Patterns.askWithReplyTo(
                    actor, replyTo -> new Call(request, Adapter.toTyped(replyTo)), TIMEOUT)
                .toCompletableFuture()
                .get();
      } catch (ExecutionException timedOut) {
        // The next attempt follows.
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        return new Declined("the wait for its answer was interrupted");
      }
    }
    return NO_ANSWER;
  }

  FileMessage call(FileMessage request) {
    FileMessage answer = server.apply(request);
    if (answer instanceof Declined declined) {
      throw failure(declined.reason());
    }
    return answer;
  }

  List<FileEntry> list(FileSet set) {
    return ((Listing) call(new ListFiles(set))).files();
  }

  CheckpointSurvey survey(Store store, int learners) {
    List<CheckpointSurvey> pages = new ArrayList<>();
    int next = 0;
    while (next < learners) {
      SurveyPage page = (SurveyPage) call(new SurveyCheckpoints(store, next, learners));
      pages.add(page.survey());
      next = page.next();
    }
    return CheckpointSurvey.merge(pages);
  }

  /**
   * Copies a file to its name below {@code folder}, where it appears only when complete. Keeps a
   * file that is already there.
   */
  Path download(FileSet set, FileEntry file, Path folder) throws IOException {
    return download(set, file, folder, offset -> LoadProgress.report(offset, file.bytes()));
  }

  /**
   * @param progress receives the number of bytes copied so far
   */
  Path download(FileSet set, FileEntry file, Path folder, LongConsumer progress)
      throws IOException {
    Path target = targetOf(file, folder);
    if (!Files.exists(target)) {
      Files.createDirectories(target.getParent());
      Path partial = Files.createTempFile(folder, ".", ".partial");
      try {
        try (OutputStream out = Files.newOutputStream(partial)) {
          copy(set, file, out, progress);
        }
        if (!file.sha256().isEmpty() && !file.sha256().equals(Digests.sha256(partial))) {
          throw failure(file.name() + " changed while it was being copied");
        }
        Platform.current().replace(partial, target);
      } finally {
        Files.deleteIfExists(partial);
      }
    }
    return target;
  }

  /**
   * Returns the place of a listed file below {@code folder}, and refuses an entry that is no such
   * file.
   */
  Path targetOf(FileEntry file, Path folder) {
    Path root = folder.toAbsolutePath().normalize();
    Path name = Path.of(file.name()).normalize();
    if (name.getRoot() != null || name.startsWith("..") || name.toString().isEmpty()) {
      throw failure("the file name " + file.name() + " leads out of its folder");
    }
    if (file.bytes() < 0) {
      throw failure(file.name() + " has a negative size");
    }
    return root.resolve(name);
  }

  void copy(FileSet set, FileEntry file, OutputStream out, LongConsumer progress)
      throws IOException {
    long offset = 0;
    while (offset < file.bytes()) {
      progress.accept(offset);
      byte[] chunk = ((FileChunk) call(new ReadFile(set, file.name(), offset))).bytes();
      offset += chunk.length;
      if (chunk.length == 0 || offset > file.bytes()) {
        throw failure(file.name() + " changed while it was being copied");
      }
      out.write(chunk);
    }
  }

  private NodeException failure(String reason) {
    return new NodeException(name + ": " + reason, null);
  }
}
