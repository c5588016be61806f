package dev.starling.model.dl4j;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.nd4j.linalg.api.buffer.DataType;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The content of a network file: a zip from DL4J's {@code ModelSerializer}, a JSON configuration,
 * or the {@code model.json} of a run that trained such a network. Only the configuration,
 * parameters and normalizer are read from a zip, because DL4J's own loader would deserialize any
 * Java object in it.
 *
 * @param definition DL4J's JSON configuration
 * @param parameters the parameters, if the file is a DL4J zip
 * @param normalizer the zip's normalizer, if it has one
 */
record NetworkFile(
    String definition, Optional<float[]> parameters, Optional<SavedNormalizer> normalizer) {
  private static final String CONFIGURATION = "configuration.json";
  private static final String COEFFICIENTS = "coefficients.bin";
  private static final String NORMALIZER = "normalizer.bin";

  private static final String SAVED_MODEL = "model.json";

  /** The key of the configuration in {@code model.json}. */
  private static final String IN_SAVED_MODEL = "definition";

  /**
   * @throws IllegalArgumentException with a one-line message that names the file
   */
  static NetworkFile read(Path file) {
    if (!Files.isRegularFile(file)) {
      throw new IllegalArgumentException(file + ": there is no such network file");
    }
    try {
      byte[] begin = new byte[2];
      try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
        in.readFully(begin);
      }
      return begin[0] == 'P' && begin[1] == 'K'
          ? fromZip(file)
          : fromJson(Files.readString(file, StandardCharsets.UTF_8));
    } catch (IOException | JacksonException error) {
      throw new IllegalArgumentException(
          file + " cannot be read as a DL4J network: " + error.getMessage(), error);
    }
  }

  private static NetworkFile fromJson(String text) {
    JsonNode kept = new JsonMapper().readTree(text).path(IN_SAVED_MODEL);
    return new NetworkFile(
        kept.isString() ? kept.stringValue() : text, Optional.empty(), Optional.empty());
  }

  private static NetworkFile fromZip(Path file) throws IOException {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      Optional<? extends ZipEntry> saved =
          zip.stream().filter(entry -> entry.getName().endsWith(SAVED_MODEL)).findFirst();
      if (saved.isPresent()) {
        return fromJson(new String(bytes(zip, saved.get().getName()), StandardCharsets.UTF_8));
      }
      String definition = new String(bytes(zip, CONFIGURATION), StandardCharsets.UTF_8);
      byte[] coefficients = bytes(zip, COEFFICIENTS);
      try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(coefficients));
          INDArray read = Nd4j.read(in)) {
        return new NetworkFile(
            definition,
            Optional.of(read.castTo(DataType.FLOAT).reshape(read.length()).toFloatVector()),
            zip.getEntry(NORMALIZER) == null
                ? Optional.empty()
                : Optional.of(new SavedNormalizer(file.toString(), bytes(zip, NORMALIZER))));
      }
    }
  }

  private static byte[] bytes(ZipFile zip, String name) throws IOException {
    ZipEntry entry = zip.getEntry(name);
    if (entry == null) {
      throw new IOException("it contains no " + name);
    }
    return zip.getInputStream(entry).readAllBytes();
  }
}
