package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The start script, with a Java that only says what it is given. */
class StartScriptTest {
  private static final String OURS = "-XX:+UseParallelGC";

  @TempDir Path folder;

  @BeforeEach
  void install() throws IOException {
    for (String each : new String[] {"bin", "lib", "java/bin"}) {
      Files.createDirectories(folder.resolve(each));
    }
    Files.copy(Path.of("bin", "starling"), folder.resolve("bin/starling"));
    Files.createFile(folder.resolve("lib/starling-ops.jar"));
    Files.writeString(folder.resolve("java/release"), "JAVA_VERSION=\"25.0.1\"\n");
    Path java = Files.writeString(folder.resolve("java/bin/java"), "#!/bin/sh\necho \"$@\"\n");
    assertThat(java.toFile().setExecutable(true)).isTrue();
  }

  @Test
  void shouldSetTheCompilersThresholdsAsOnWindowsAndLetTheUserOverrideThem() throws Exception {
    List<String> thresholds =
        Pattern.compile("-XX:Tier[34]\\w+=\\d+")
            .matcher(Files.readString(Path.of("bin", "starling.cmd")))
            .results()
            .map(MatchResult::group)
            .toList();
    String own = "-XX:Tier4BackEdgeThreshold=7";

    assertThat(thresholds).hasSize(5);
    assertThat(start(Map.of("STARLING_JAVA_OPTS", own), "node"))
        .containsSubsequence(String.join(" ", thresholds), own);
  }

  /** The JVM ignores a pattern that matches nothing, so a renaming would go unnoticed. */
  @Test
  void shouldKeepTheStagesOfTheDutyCycleFromBeingInlinedWithoutPrintingIt() throws Exception {
    String command = start(Map.of(), "node");

    for (String stage :
        List.of(
            "cluster.frames.FrameReceiver",
            "cluster.frames.LaneExchanges",
            "learning.exchange.MachineExchange")) {
      Class<?> type = Class.forName("dev.starling." + stage);
      assertThat(type).hasDeclaredMethods("poll");
      assertThat(command).contains("dontinline," + type.getPackageName() + ".*::poll");
    }
    Class<?> cycle = Class.forName("dev.starling.cluster.lane.DutyCycle");
    assertThat(command)
        .contains("CompileCommand=quiet -XX:CompileCommand=dontinline," + cycle.getName() + "::*");
  }

  @Test
  void shouldLimitTheInliningOfC2OnlyInJvmsThatServeOneRun() throws Exception {
    String limits = "-XX:InlineSmallCode=500 -XX:FreqInlineSize=80";

    assertThat(start(Map.of(), "train")).contains(limits);
    assertThat(start(Map.of(), "local")).contains(limits);
    assertThat(start(Map.of(), "node")).doesNotContain(limits.split(" ", -1));
    assertThat(Path.of("bin", "starling.cmd")).content().contains(limits);
  }

  @Test
  void shouldCompileTheLoopsOverAModelEarly() throws Exception {
    String command = start(Map.of(), "node");

    for (String loops : List.of("params.AdamKernel", "params.FloatWindow", "model.Activation")) {
      assertThat(command)
          .contains("CompileThresholdScaling," + Class.forName("dev.starling." + loops).getName());
    }
  }

  @Test
  void shouldKeepTheOptimizingCompilerForCommandsThatReadATable() throws Exception {
    assertThat(start(Map.of(), "status")).contains("TieredStopAtLevel");
    assertThat(start(Map.of(), "predict")).doesNotContain("TieredStopAtLevel");
    assertThat(start(Map.of(), "evaluate")).doesNotContain("TieredStopAtLevel");
  }

  @Test
  void shouldLeaveTheYoungGenerationToWhoSizesTheHeapOrNamesACollector() throws Exception {
    String ours = "-XX:NewSize=24m";

    assertThat(start(Map.of())).contains(ours);
    for (String own :
        List.of("-Xmn512m", "-XX:NewRatio=3", "-XX:MaxNewSize=16m", "-Xmx1g", "-XX:+UseG1GC")) {
      assertThat(start(Map.of("JDK_JAVA_OPTIONS", own))).as(own).doesNotContain(ours);
    }
  }

  @Test
  void shouldLeaveTheCollectorToWhoNamesOne() throws Exception {
    assertThat(start(Map.of())).contains(OURS);
    assertThat(start(Map.of("STARLING_JAVA_OPTS", "-Xmx1g -XX:+UseSerialGC")))
        .contains("-Xmx1g -XX:+UseSerialGC")
        .doesNotContain(OURS);
    assertThat(start(Map.of("JDK_JAVA_OPTIONS", "-XX:+UseZGC"))).doesNotContain(OURS);
    assertThat(start(Map.of("STARLING_JAVA_OPTS", "-XX:+UseGCOverheadLimit"))).contains(OURS);
  }

  @Test
  void shouldSendJavasWarningsToStandardErrorUnlessTheUserConfiguresItsLog() throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    Stream.of(start(Map.of()).split(" ", -1))
        .filter(flag -> flag.startsWith("-Xlog"))
        .forEach(command::add);
    // Java warns that no message has these tags.
    command.addAll(List.of("-Xlog:gc+cds+jni", "-version"));

    Process java = new ProcessBuilder(command).start();

    assertThat(java.getInputStream()).isEmpty();
    assertThat(java.getErrorStream()).asString(StandardCharsets.UTF_8).contains("[warning]");
    assertThat(start(Map.of("JAVA_TOOL_OPTIONS", "-Xlog:gc"))).doesNotContain("-Xlog:all");
    assertThat(start(Map.of("JDK_JAVA_OPTIONS", "-verbose:gc"))).doesNotContain("-Xlog:all");
  }

  @Test
  void shouldGiveTheHeapHalfOfAContainersMemoryUnlessItIsStated() throws Exception {
    mockControlGroups("0::/pod/node");
    limit("pod/node/memory.max", "max");
    assertThat(start(Map.of(), "node")).doesNotContain("-Xmx");

    limit("pod/memory.max", 4L << 30);
    assertThat(start(Map.of(), "node")).contains(" -Xmx2048m ");
    assertThat(start(Map.of(), "local")).doesNotContain("-Xmx");
    for (String stated : List.of("-Xmx1g", "-Xms3g", "-XX:MaxRAMPercentage=70", "@options")) {
      assertThat(start(Map.of("JDK_JAVA_OPTIONS", stated), "node")).doesNotContain("-Xmx");
    }
  }

  @Test
  void shouldReadTheLimitOfAVersion1ControlGroupThatIsMountedAsTheRoot() throws Exception {
    mockControlGroups("5:cpu,cpuacct:/docker/1\n4:memory:/docker/1\n0::/");
    for (long beyondTheMachine : new long[] {Long.MAX_VALUE - 4095, 32L << 30}) {
      limit("memory/memory.limit_in_bytes", beyondTheMachine);
      assertThat(start(Map.of(), "node")).doesNotContain("-Xmx");
    }

    limit("memory/memory.limit_in_bytes", 1L << 30);
    assertThat(start(Map.of(), "node")).contains(" -Xmx512m ");
  }

  /** Points the script at the files of a machine with 16 GiB. */
  private void mockControlGroups(String groups) throws IOException {
    Path script = folder.resolve("bin/starling");
    Files.writeString(folder.resolve("groups"), groups + "\n");
    Files.writeString(folder.resolve("meminfo"), "MemTotal:   16777216 kB\n");
    Files.writeString(
        script,
        Files.readString(script)
            .replace("/proc/self/cgroup", folder + "/groups")
            .replace("/proc/meminfo", folder + "/meminfo")
            .replace("/sys/fs/cgroup", folder + "/cgroup"));
  }

  private void limit(String name, Object value) throws IOException {
    Path file = folder.resolve("cgroup").resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, value + "\n");
  }

  @Test
  void shouldShowHelpInColoursWhereTheyAreWanted() throws Exception {
    String page = "\u001b[1mstarling\u001b[0m trains\n";
    Files.createDirectory(folder.resolve("lib/help"));
    Files.writeString(folder.resolve("lib/help/starling train"), page);
    assertThat(start(Map.of(), "train", "--help")).isEqualTo("starling trains\n");
    assertThat(start(Map.of("CLICOLOR_FORCE", "1"), "train", "-h")).isEqualTo(page);
    assertThat(start(Map.of("CLICOLOR_FORCE", "1", "NO_COLOR", ""), "train", "-h"))
        .isEqualTo("starling trains\n");
    assertThat(start(Map.of(), "status", "--help")).contains(OURS);
  }

  @Test
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void shouldStartAMemberWithoutWaitingForTheClassDataArchive() throws Exception {
    // This Java writes an archive only once the test has created the file 'go'.
    Files.writeString(
        folder.resolve("java/bin/java"),
        """
        #!/bin/sh
        for each; do
          case $each in
            -XX:DumpLoadedClassList=*) echo dev/starling/cluster/group/PeerFinder >"${each#*=}" ;;
            -Xshare:dump) dumps=yes ;;
            -XX:SharedArchiveFile=*) [ -z "$dumps" ] || {
              while [ -e "$0" ] && [ ! -e "$JAVA_HOME/go" ]; do sleep 0.1; done
              echo classes >"${each#*=}"
            }
          esac
        done
        echo "$@"
        """);
    Path library = Files.createFile(folder.resolve("lib/agrona-1.jar"));
    Files.createFile(folder.resolve("lib/akka-cluster_2.13-1.jar"));
    assertThat(start(Map.of(), "member").lines())
        .singleElement()
        .asString()
        .endsWith("Starling member")
        .contains(library.toString())
        .doesNotContain("SharedArchiveFile", "akka-cluster");

    Files.createFile(folder.resolve("java/go"));
    awaitCache(names -> names.size() == 1 && names.get(0).endsWith(".node"));
    assertThat(start(Map.of(), "member")).contains(" -XX:SharedArchiveFile");

    List<String> outdated = cache();
    Files.writeString(library, "upgraded");
    assertThat(start(Map.of(), "member")).doesNotContain("SharedArchiveFile");
    awaitCache(
        names -> names.size() == 1 && names.get(0).endsWith(".node") && !names.equals(outdated));
  }

  @Test
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void shouldWriteTheArchiveFromTheListOfAStartThatWasKilledAndRemoveItsFiles() throws Exception {
    // This Java lists no classes, and writes its list as the archive.
    Files.writeString(
        folder.resolve("java/bin/java"),
        """
        #!/bin/sh
        for each; do
          case $each in
            -XX:SharedClassListFile=*) list=${each#*=} ;;
            -XX:SharedArchiveFile=*) [ -z "$list" ] || cp "$list" "${each#*=}" ;;
          esac
        done
        echo "$@"
        """);
    String archives =
        start(Map.of(), "member")
            .replaceAll("(?s).*? -XX:DumpLoadedClassList=(.*?)\\.node\\..*", "$1");
    awaitCache(List::isEmpty);
    Files.writeString(Path.of(archives + ".node.killed"), "cluster/group/PeerFinder\nhalf a li");
    for (String leftover : List.of(".start.killed", ".node.killed.jsa", ".driver.killed")) {
      Files.createFile(Path.of(archives + leftover));
    }

    start(Map.of(), "member");

    awaitCache(List.of(archives + ".node")::equals);
    assertThat(Path.of(archives + ".node")).hasContent("cluster/group/PeerFinder");
  }

  @Test
  void shouldStartAMemberWithoutACacheFolder() throws Exception {
    assertThat(start(Map.of("XDG_CACHE_HOME", folder + "/java/release"), "member"))
        .hasLineCount(1)
        .endsWith("Starling member\n")
        .doesNotContain("ClassList");
  }

  private void awaitCache(Predicate<List<String>> condition) throws IOException {
    IdleStrategy idle = new SleepingMillisIdleStrategy(10);
    while (!condition.test(cache())) {
      idle.idle();
    }
  }

  private List<String> cache() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("cache/starling"))) {
      return files.map(Path::toString).toList();
    }
  }

  @Test
  void shouldSayThatJavaIsOnlyAStub() throws Exception {
    Files.delete(folder.resolve("java/release"));
    Files.writeString(
        folder.resolve("java/bin/java"),
        "#!/bin/sh\necho 'Unable to locate a Java Runtime.' >&2\necho more >&2\nexit 1\n");
    assertThat(start(4, Map.of(), "simulate"))
        .hasLineCount(1)
        .contains("does not start (Unable to locate a Java Runtime.): install a Java runtime");
  }

  @Test
  void shouldStartOnMacOsWithoutWritingAnArchiveForARefusedCommand() throws Exception {
    // Before macOS 12.3, readlink has no -f.
    Path tools = Files.createDirectory(folder.resolve("tools"));
    Path readlink =
        Files.writeString(tools.resolve("readlink"), "#!/bin/sh\necho usage >&2\nexit 1\n");
    assertThat(readlink.toFile().setExecutable(true)).isTrue();
    Files.writeString(
        folder.resolve("java/bin/java"),
        """
        #!/bin/sh
        case $1 in
          -XshowSettings*) echo '    java.specification.version = 25' >&2 ;;
          *) echo "$@" "[$LC_CTYPE]" ;;
        esac
        """);
    Map<String, String> mac =
        Map.of(
            "OSTYPE",
            "darwin24",
            "PATH",
            tools + ":" + System.getenv("PATH"),
            "LC_ALL",
            "C",
            "LC_CTYPE",
            "C");
    for (String command : List.of("simulate", "node", "local", "member")) {
      assertThat(start(mac, command)).hasLineCount(1).endsWith("Starling " + command + " [C]\n");
    }
    assertThat(start(mac, "train")).contains("preparing a quicker start");
  }

  @Test
  void shouldPointGitBashToTheLauncherForWindows() throws Exception {
    assertThat(start(4, Map.of("OSTYPE", "msys"), "simulate")).contains("run starling.cmd");
  }

  @Test
  @Timeout(60)
  void shouldWaitForTheBuildOfAnotherLauncher() throws Exception {
    // This build writes its jar at once, but ends only when its input is closed.
    ProcessBuilder starling = launcherOfUnbuiltTree("echo packaged; cat");

    Process first = starling.start();
    Process second;
    try {
      assertThat(first.inputReader(StandardCharsets.UTF_8).lines().anyMatch("packaged"::equals))
          .isTrue();
      second = starling.start();
      second.getOutputStream().close();
      assertThat(second.inputReader(StandardCharsets.UTF_8).readLine()).contains("waiting");
    } finally {
      first.getOutputStream().close();
    }

    assertThat(second.inputReader(StandardCharsets.UTF_8).readLine()).endsWith("Starling status");
    assertThat(first.waitFor()).isZero();
    assertThat(second.waitFor()).isZero();
  }

  @Test
  @Timeout(60)
  void shouldStartTheOutputOfACommandOnANewLineAfterABuild() throws Exception {
    Process starling = launcherOfUnbuiltTree("printf unterminated").start();
    starling.getOutputStream().close();

    assertThat(starling.inputReader(StandardCharsets.UTF_8).lines())
        .anyMatch(line -> line.startsWith("unterminated"))
        .anyMatch(line -> line.endsWith("Starling status") && !line.contains("unterminated"));
    assertThat(starling.waitFor()).isZero();
  }

  /** Creates a source tree whose fake Maven writes the jar and then runs {@code lastCommands}. */
  private ProcessBuilder launcherOfUnbuiltTree(String lastCommands) throws Exception {
    Path tree = folder.resolve("tree");
    Path script = Files.createDirectories(tree.resolve("ops/bin")).resolve("starling");
    Files.copy(Path.of("bin", "starling"), script);
    Files.createFile(tree.resolve("pom.xml"));
    String build =
        """
        #!/bin/sh
        mkdir -p ops/target/lib
        touch ops/target/starling-ops.jar
        """
            + lastCommands;
    Path tools = folder.resolve("java/bin");
    assertThat(Files.writeString(tools.resolve("mvn"), build).toFile().setExecutable(true))
        .isTrue();
    Files.createSymbolicLink(tools.resolve("javac"), tools.resolve("java"));
    return launcher(script, Map.of("PATH", tools + ":" + System.getenv("PATH")), "status");
  }

  /** With line feeds alone, cmd.exe can miss the labels of a batch file. */
  @Test
  void shouldGiveJavaTheSameFlagsOnWindows() throws Exception {
    String batch = Files.readString(Path.of("bin", "starling.cmd"));
    assertThat(batch.replace("\r\n", "")).doesNotContain("\n");
    List<String> flags =
        Stream.of(start(Map.of(), "simulate").split(" ", -1))
            .filter(flag -> flag.matches("(--add-|-D|-XX:CompileCommand).*"))
            .toList();
    assertThat(batch).contains(flags).contains(OURS);
  }

  private String start(Map<String, String> environment) throws Exception {
    return start(environment, "status");
  }

  private String start(Map<String, String> environment, String... arguments) throws Exception {
    return start(0, environment, arguments);
  }

  private String start(int exitCode, Map<String, String> environment, String... arguments)
      throws Exception {
    Process process = launcher(folder.resolve("bin/starling"), environment, arguments).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    assertThat(process.exitValue()).as(said).isEqualTo(exitCode);
    return said;
  }

  private ProcessBuilder launcher(
      Path script, Map<String, String> environment, String... arguments) {
    List<String> command = new ArrayList<>(List.of("bash", script.toString()));
    command.addAll(List.of(arguments));
    ProcessBuilder starling = new ProcessBuilder(command).redirectErrorStream(true);
    starling.environment().keySet().removeIf(name -> name.matches(".*(JAVA|COLOR).*"));
    starling.environment().put("JAVA_HOME", folder.resolve("java").toString());
    starling.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    starling.environment().putAll(environment);
    return starling;
  }
}
