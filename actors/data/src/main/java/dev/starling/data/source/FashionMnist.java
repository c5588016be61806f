package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSplit;
import dev.starling.data.Target;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Locates an installed copy of Fashion-MNIST (Xiao, Rasul and Vollgraf, 2017): 60,000 + 10,000
 * images of 28×28 in 10 classes. It is too large to ship; {@code fashion-mini} is a downsampled
 * subset.
 */
final class FashionMnist {
  private static final String FOLDER = "fashion-mnist";
  private static final String MINI = "fashion-mini";

  /** The authors' class names, in label order. */
  private static final List<String> NAMES =
      List.of(
          "T-shirt/top",
          "Trouser",
          "Pullover",
          "Dress",
          "Coat",
          "Sandal",
          "Shirt",
          "Sneaker",
          "Bag",
          "Ankle boot");

  static final int CLASSES = NAMES.size();

  private FashionMnist() {}

  /** Loads the embedded subset. */
  static DataSplit openMini(long seed, boolean validates) {
    return named(
        IdxFolder.read(
            MINI,
            file -> DataSources.resource(MINI + "/" + file + ".gz"),
            CLASSES,
            seed,
            validates));
  }

  static DataSplit open(long seed, boolean validates) {
    return open(placesToLook(), seed, validates);
  }

  /** Loads the data set from the first of {@code places} that has it. */
  static DataSplit open(List<Path> places, long seed, boolean validates) {
    for (Path place : places) {
      if (IdxFolder.isPresent(place)) {
        return named(IdxFolder.read(FOLDER, place, CLASSES, seed, validates));
      }
    }
    throw new DataException(
            "Fashion-MNIST is not installed: run 'apt-get install dataset-fashion-mnist', or name the folder of its four files with idx:DIR (looked in %s)"
                .formatted(places.stream().map(Path::toString).collect(Collectors.joining(", "))))
        .sharing(
            "Fashion-MNIST is not installed on this node: run 'apt-get install dataset-fashion-mnist' there");
  }

  /** Adds the class names to Fashion-MNIST images or a subset of them. */
  private static DataSplit named(DataSplit images) {
    return new DataSplit(
            images.train(),
            images.validation(),
            images.test(),
            new DataSchema(images.schema().columns(), Target.ofClasses("", NAMES)))
        .withSourceRows(images.sourceRows());
  }

  private static List<Path> placesToLook() {
    List<Path> places = new ArrayList<>();
    addBoth(places, System.getProperty("starling.data"));
    addBoth(places, System.getenv("STARLING_DATA"));
    places.add(Path.of(System.getProperty("user.home"), ".starling", "data", FOLDER));
    places.add(Path.of("/usr/share/datasets", FOLDER));
    addBoth(places, ".");
    return places;
  }

  private static void addBoth(List<Path> places, String folder) {
    if (folder != null && !folder.isBlank()) {
      places.add(Path.of(folder));
      places.add(Path.of(folder, FOLDER));
    }
  }
}
