package dev.starling.model.dl4j;

import dev.starling.model.ModelFamily;
import dev.starling.model.ModelSpec;
import dev.starling.params.OpenBlas;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** Provides the model kinds {@code dl4j} and {@code lenet}. Stateless. */
public final class NetworkFamily implements ModelFamily {
  private static final String FILE = "dl4j";
  private static final String LENET = "lenet";
  private static final String LOCAL_STATISTICS = "batch-norm=local";
  private static final String NO_NORMALIZER = "normalizer=ignore";
  private static final List<String> OPTIONS =
      List.of("batch-norm=mixed", LOCAL_STATISTICS, NO_NORMALIZER);

  @Override
  public List<String> kinds() {
    return List.of(FILE, LENET);
  }

  @Override
  public ModelSpec parse(String kind, String rest) {
    if (kind.equals(LENET)) {
      return switch (rest) {
        case "" -> withLibrary(() -> LeNet::create);
        case FILE -> withLibrary(() -> LeNet::createInDl4j);
        default ->
            throw new IllegalArgumentException(
                "lenet takes no option but dl4j, got '" + rest + "'");
      };
    }
    if (rest.isEmpty()) {
      throw new IllegalArgumentException(
          "dl4j: needs a network file, as in dl4j:network.zip or dl4j:network.json");
    }
    int mark = rest.lastIndexOf('?');
    Path file = Path.of(mark < 0 ? rest : rest.substring(0, mark));
    List<String> options = mark < 0 ? List.of() : List.of(rest.substring(mark + 1).split("&", -1));
    for (String option : options) {
      if (!OPTIONS.contains(option)) {
        throw new IllegalArgumentException(
            "unknown DL4J network option '%s'; known: %s"
                .formatted(option, String.join(", ", OPTIONS)));
      }
    }
    return withLibrary(() ->
        NetworkSpec.read(
            file, options.contains(LOCAL_STATISTICS), !options.contains(NO_NORMALIZER)));
  }

  @Override
  public ModelSpec restore(String definition) {
    return withLibrary(() -> NetworkSpec.of("the saved model", definition));
  }

  private static ModelSpec withLibrary(Supplier<ModelSpec> reading) {
    try {
      Class.forName("org.deeplearning4j.nn.api.Model", false, NetworkFamily.class.getClassLoader());
    } catch (ClassNotFoundException missing) {
      throw new IllegalArgumentException(
          "DL4J networks need org.deeplearning4j:deeplearning4j-nn:1.0.0-M2.1 and"
              + " org.deeplearning4j:deeplearning4j-utility-iterators:1.0.0-M2.1 on the class path",
          missing);
    }
    // ND4J would load OpenBLAS without a choice of kernels.
    OpenBlas.kernels();
    return reading.get();
  }
}
