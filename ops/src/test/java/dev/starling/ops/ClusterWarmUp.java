package dev.starling.ops;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Loads the classes for the class data archive of {@link StarlingJvm}: those of a cluster and of
 * sites, and then those of {@link ArchiveWarmUp}. An archive cannot come from a class path with
 * directories, so Java runs this file from its source, where it sees only public classes of jars.
 */
public final class ClusterWarmUp {
  private static final long TIMEOUT_SECONDS = 120;
  private static final String CLUSTER = " --cluster-name warm-up-" + ProcessHandle.current().pid();
  private static final Pattern READY = Pattern.compile("submit a run.*(127.0.0.1:\\d+)");

  private ClusterWarmUp() {}

  /** Takes the directory for its files, without a space in its path. */
  public static void main(String[] args) throws IOException {
    Path folder = Files.createTempDirectory(Files.createDirectories(Path.of(args[0])), "run");
    try {
      trainOnNodes(folder);
      trainAmongSites(folder);
    } catch (RuntimeException fault) {
      // A class that the archive lacks only slows a start, and the tests will show the fault.
      System.err.println("[WARNING] the class data archive is incomplete: " + fault);
    }
    ArchiveWarmUp.main(new String[] {folder.toString()});
  }

  private static void trainOnNodes(Path folder) {
    String options = "--lanes 1 --data-port 0";
    Command first = startNode(options + " --name a");
    String address = first.awaitAddress();
    Command second = startNode(options + " --name b --join " + address);
    second.awaitAddress();
    new Command(
            "train --learners 4 --data digits --model mlp:8 --updates 20 --update-rate 20 --no-baselines"
                + " --set output.report=false --out %s/nodes --cluster %s"
                    .formatted(folder, address))
        .awaitEnd();
    new Command("status --cluster " + address).awaitEnd();
    new Command("stop --all-nodes --cluster " + address).awaitEnd();
    first.awaitEnd();
    second.awaitEnd();
  }

  private static void trainAmongSites(Path folder) throws IOException {
    String address = startSite(folder.resolve("north"), "");
    startSite(folder.resolve("south"), " --join " + address);
    startSite(folder.resolve("east"), " --join " + address);
    new Command(
            "train --sites --target y --updates 20 --update-rate 500 --out %s/sites --cluster %s"
                .formatted(folder, address))
        .awaitEnd();
  }

  private static String startSite(Path site, String options) throws IOException {
    Files.createDirectory(site);
    Files.writeString(site.resolve("train.csv"), "x,y\n" + "1,yes\n2,no\n".repeat(50));
    return startNode("--site " + site + options).awaitAddress();
  }

  private static Command startNode(String options) {
    return new Command("node --bind 127.0.0.1 --port 0 " + options);
  }

  /** A command that runs on a thread of its own. */
  private static final class Command {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final CompletableFuture<Integer> exit;

    Command(String line) {
      PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);
      exit =
          CompletableFuture.supplyAsync(
                  () -> Starling.run((line + CLUSTER).split(" "), stream, stream),
                  task -> new Thread(task).start())
              .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    String awaitAddress() {
      Matcher ready = READY.matcher("");
      while (!ready.reset(printed()).find()) {
        if (exit.isDone()) {
          throw new IllegalStateException(printed());
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
      }
      return ready.group(1);
    }

    void awaitEnd() {
      if (exit.join() != 0) {
        throw new IllegalStateException(printed());
      }
    }

    private String printed() {
      return output.toString(StandardCharsets.UTF_8);
    }
  }
}
