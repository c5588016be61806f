package dev.starling.ops.command;

import dev.starling.check.Check;
import dev.starling.config.RunConfig;
import dev.starling.ops.report.GraphPlot;
import dev.starling.ops.report.Plot;
import dev.starling.ops.terminal.OutputFormat;
import dev.starling.ops.text.StalenessForecast;
import dev.starling.ops.text.TopologyText;
import dev.starling.run.NamedTopology;
import dev.starling.run.RunDescription;
import dev.starling.topology.ExactMean;
import dev.starling.topology.GraphFacts;
import dev.starling.topology.Topologies;
import dev.starling.topology.Topology;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling topology}: lists the communication graphs, or analyzes how one of them mixes. */
@Command(
    name = "topology",
    header = "Lists the gossip topologies, or analyses how fast one of them mixes.",
    description = {
      "",
      "Given a graph, shows its degrees, whether it is directed, how fast repeated"
          + " averaging converges to the mean, and after how many rounds the mean is exact."
          + " Predicts the staleness of push gossip, and the gossip rate that a target needs."
          + " Train on it with 'starling train --topology GRAPH'.",
      ""
    },
    footer = {
      "",
      "Edge files:",
      "  edges:FILE reads one undirected edge per line: two zero-based learner indices and an optional",
      "  weight, as in \"1 2 0.5\" or \"1 2 {'weight': 0.5}\". With directed-edges:FILE, the first learner",
      "  sends to the second. The graph must be strongly connected.",
      "  Fields are separated by spaces, tabs, commas or semicolons, and # begins a comment. The first",
      "  line may give the number of learners. A header may name the columns in any order (source or",
      "  from, target or to, weight); columns such as id are ignored.",
      "  A gossiping learner chooses an edge with a probability proportional to its weight. Synchronous",
      "  algorithms use the weights as mixing weights if each learner's sum is below 1, and scale them",
      "  down otherwise.",
      "",
      "With --format json, the object staleness has atEqualRates (the staleness at one push per update),",
      "relativeError, target, updateRate and requiredGossipRate.",
      "",
      "Examples:",
      "  starling topology",
      "  starling topology torus --learners 36 --out torus.svg",
      "  starling topology ring --learners 12 --staleness-target 2 --update-rate 20",
      "  starling topology edges:friends.csv --learners 12 --format json"
    })
public final class TopologyCommand extends BaseCommand implements Runnable {

  @Parameters(
      arity = "0..1",
      paramLabel = "GRAPH",
      description = "Topology, as for 'starling train --topology'.")
  private String name;

  @Option(
      names = "--learners",
      paramLabel = "N",
      description = "Number of learners. Default: as for 'starling train'")
  private Integer learners;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed for random graphs. Default: as for 'starling train'")
  private Long seed;

  @Option(
      names = "--staleness-target",
      paramLabel = "S",
      description = "Wanted mean staleness over all pairs, in updates. Default: ${DEFAULT-VALUE}",
      defaultValue = "1")
  private double stalenessTarget;

  @Option(
      names = "--update-rate",
      paramLabel = "R",
      description = "Updates per second of each learner. Default: ${DEFAULT-VALUE}",
      defaultValue = "1")
  private double updateRate;

  @Option(
      names = "--exact",
      description =
          "Fails if the graph never reaches the exact mean, and suggests the nearest"
              + " number of learners for which it does.")
  private boolean mustBeExact;

  @Option(
      names = "--format",
      paramLabel = "text|json",
      description = "json: prints one JSON object and nothing else on standard output.",
      defaultValue = "text")
  private OutputFormat format;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description =
          "Draws the graph, for up to "
              + GraphPlot.MOST_LEARNERS
              + " learners: FILE.svg or FILE.png.")
  private Path out;

  @Override
  public void run() {
    if (name == null) {
      console.print(TopologyText.list(Topologies.forms()));
      return;
    }
    Check.above("--staleness-target", stalenessTarget, 0);
    Check.above("--update-rate", updateRate, 0);
    RunDescription run = RunConfig.load(Optional.empty(), List.of()).describe("topology");
    int size = learners == null ? run.learners() : learners;
    long drawnBy = seed == null ? run.seed() : seed;
    Topology topology = NamedTopology.open(name, size, drawnBy);
    if (mustBeExact) {
      ExactMean.require(name, topology, others -> NamedTopology.open(name, others, drawnBy));
    }
    Optional<Plot> plot = Optional.ofNullable(out).map(file -> plot(topology));
    GraphFacts facts = GraphFacts.of(topology);
    Optional<StalenessForecast> forecast =
        topology.changes()
            ? Optional.empty()
            : StalenessForecast.of(topology, drawnBy, stalenessTarget, updateRate);
    console.print(
        format == OutputFormat.JSON
            ? TopologyText.json(name, size, facts, forecast) + "\n"
            : TopologyText.of(name, topology, facts, forecast));
    plot.ifPresent(this::write);
  }

  private Plot plot(Topology topology) {
    if (!isSvg() && !endsWith(".png")) {
      throw new IllegalArgumentException("--out must end in .svg or .png, was " + out);
    }
    // In a grid with several rows, learner 0 has one neighbour beside it and one below.
    boolean isGrid = name.startsWith("grid") && topology.degree(0) == 2;
    return GraphPlot.of(topology, name, isGrid ? topology.neighbour(0, 1) : 0);
  }

  private boolean isSvg() {
    return endsWith(".svg");
  }

  private boolean endsWith(String ending) {
    return out.toString().toLowerCase(Locale.ROOT).endsWith(ending);
  }

  private void write(Plot plot) {
    writeFile(out, isSvg() ? plot.toSvg().getBytes(StandardCharsets.UTF_8) : plot.toPng());
    console.people().println("plot        " + out);
  }
}
