package dev.starling.model.dl4j;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.apache.commons.io.function.Uncheck;
import org.deeplearning4j.nn.api.Model;
import org.deeplearning4j.util.ModelSerializer;
import org.nd4j.linalg.dataset.api.preprocessor.DataNormalization;
import org.nd4j.linalg.factory.Nd4j;

/** Writes networks in the zip format of DL4J's {@code ModelSerializer}. Stateless. */
public final class NetworkZip {
  private NetworkZip() {}

  /** Serializes a network in memory without its updater. */
  public static byte[] of(Model network) {
    ByteArrayOutputStream zip = new ByteArrayOutputStream();
    Uncheck.run(() -> ModelSerializer.writeModel(network, zip, false));
    return zip.toByteArray();
  }

  /** Serializes a network in memory with its normalizer and without its updater. */
  public static byte[] of(Model network, DataNormalization normalizer) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(of(network)));
        ZipOutputStream out = new ZipOutputStream(bytes)) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        out.putNextEntry(new ZipEntry(entry.getName()));
        in.transferTo(out);
      }
      out.putNextEntry(new ZipEntry(ModelSerializer.NORMALIZER_BIN));
      out.write(NormalizerExport.serialized(normalizer));
    } catch (IOException error) {
      throw new UncheckedIOException("the network cannot be written", error);
    }
    return bytes.toByteArray();
  }

  /**
   * Writes a network with its normalizer. {@code ModelSerializer} can read such a zip, but fails to
   * write one to a stream.
   *
   * @param out not closed by this method
   */
  static void write(String definition, float[] theta, byte[] normalizer, OutputStream out)
      throws IOException {
    ZipOutputStream zip = new ZipOutputStream(out);
    zip.putNextEntry(new ZipEntry(ModelSerializer.CONFIGURATION_JSON));
    zip.write(definition.getBytes(StandardCharsets.UTF_8));
    zip.putNextEntry(new ZipEntry(ModelSerializer.COEFFICIENTS_BIN));
    DataOutputStream parameters = new DataOutputStream(zip);
    Nd4j.write(Nd4j.create(theta), parameters);
    parameters.flush();
    zip.putNextEntry(new ZipEntry(ModelSerializer.NORMALIZER_BIN));
    zip.write(normalizer);
    zip.finish();
  }
}
