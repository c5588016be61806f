package dev.starling.data.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataException;
import dev.starling.data.source.ReadSamples;
import dev.starling.random.RandomStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tables are read the same in whatever form people, Windows and spreadsheets save them. */
class TableFormsTest {
  private static final int TABLES = 1_000;
  private static final String[] KINDS = {"Grün", "blau", "weiß"};

  @ParameterizedTest
  @CsvSource(
      delimiterString = " -> ",
      textBlock =
          """
          1.5,1,x\\n2.5,2,y\\n1.5,1,x\\n2.5,2,y                  -> 1.5 1.0 x
          1,5;1;x\\n2,5;2;y\\n1,5;1;x\\n2,5;2;y                  -> 1.5 1.0 x
          sep=;\\n1.5;1;x\\n2.5;2;y\\n1.5;1;x\\n2.5;2;y          -> 1.5 1.0 x
          1.5|1|x\\n2.5|2|y\\n1.5|1|x\\n2.5|2|y                  -> 1.5 1.0 x
          ' 1.5   1  x\\n 2.5   2  y\\n 1.5  1 x\\n 2.5   2  y'  -> 1.5 1.0 x
          '"1,234.5","1","x"\\n"2,000.0","2","y"\\n"1,500.0","1","x"\\n"2.5","2","y"' -> 1234.5 1.0 x
          Plants of 2024\\n\\na,b,c\\n1.5,1,x\\n2.5,2,y\\n1.5,1,x\\n2.5,2,y  -> 1.5 1.0 x
          Plants,,\\na,b,c\\n1.5,1,x\\n2.5,2,y\\n1.5,1,x\\n2.5,2,y -> 1.5 1.0 x
          a,b,c,\\n1.5,1,x,\\n2.5,2,y,\\n1.5,1,x,\\n2.5,2,y,     -> 1.5 1.0 x
          a,b,c\\n1.5,1,x,\\n2.5,2,y,\\n1.5,1,x,\\n2.5,2,y,      -> 1.5 1.0 x
          a,b,c\\n,,\\n1.5,1,x\\n2.5,2,y\\n,,\\n1.5,1,x\\n2.5,2,y\\n,,  -> 1.5 1.0 x
          0,1,2\\n1.5,1,x\\n2.5,2,y\\n1.5,1,x\\n2.5,2,y          -> 1.5 1.0 x
          """)
  void shouldReadTheFirstSampleAsItIsMeant(String text, String first) {
    ReadSamples data = ReadSamples.ofTable(text.replace("\\n", "\n"), "?keep=2");

    assertThat(
            data.features().get(0)[0]
                + " "
                + data.features().get(0)[1]
                + " "
                + data.decodedTargets().get(0))
        .isEqualTo(first);
  }

  @Test
  void shouldTakeRowsApartAcrossLineBreaksInQuotes() {
    ReadSamples data =
        ReadSamples.ofTable("a,\"b\nc\",y\n1,2,\"x\ny\"\n3,4,z\n5,6,\"x\ny\"\n6,7,z", "");

    assertThat(data.names()).containsExactly("a", "b\nc");
    assertThat(data.classes()).containsExactly("x\ny", "z");
  }

  @Test
  @Tag("compute")
  void shouldReadRandomTablesTheSameInRandomForms() throws IOException {
    for (int seed = 0; seed < TABLES; seed++) {
      RandomStream random = RandomStream.named(seed, "forms", 0);
      List<double[]> numbers = new ArrayList<>();
      List<String> kinds = new ArrayList<>();
      for (int row = 0; row < 6 + random.nextInt(20); row++) {
        numbers.add(new double[] {tenths(random) + 0.1, tenths(random), tenths(random)});
        kinds.add(KINDS[row % KINDS.length]);
      }
      Form form = Form.draw(random);

      ReadSamples read = ReadSamples.ofTable(form.write(numbers, kinds), "");

      assertThat(read.decodedTargets()).as("labels, seed %d, %s", seed, form).isEqualTo(kinds);
      for (int row = 0; row < numbers.size(); row++) {
        assertThat(read.features().get(row))
            .as("row %d, seed %d, %s", row, seed, form)
            .containsExactly(numbers.get(row));
      }
    }
  }

  @Test
  void shouldAnswerAnyBytesWithADataExceptionOrATable() {
    String alphabet = "0123456789.,;\t|\"'\n\r eE+-abcäNaN?\u0000\uFEFF";
    for (int seed = 0; seed < TABLES; seed++) {
      RandomStream random = RandomStream.named(seed, "bytes", 0);
      StringBuilder text = new StringBuilder();
      for (int i = random.nextInt(200); i > 0; i--) {
        text.append(alphabet.charAt(random.nextInt(alphabet.length())));
      }
      byte[] bytes = text.toString().getBytes(Charset.forName(seed % 2 == 0 ? "UTF-8" : "latin1"));
      try {
        assertThat(ReadSamples.ofTable(bytes, "").targets()).as("seed %d", seed).isNotNull();
      } catch (DataException refused) {
        assertThat(refused.getMessage()).as("seed %d", seed).isNotBlank();
      }
    }
  }

  private static double tenths(RandomStream random) {
    return (random.nextInt(20_000) - 10_000) / 10.0;
  }

  /** One way to save a table. */
  private record Form(
      char separator,
      boolean decimalComma,
      boolean quoted,
      boolean header,
      boolean title,
      boolean trailing,
      boolean gzipped,
      String lineEnd,
      String charset) {

    static Form draw(RandomStream random) {
      char separator = ",;\t|".charAt(random.nextInt(4));
      return new Form(
          separator,
          separator != ',' && random.nextInt(2) == 0,
          random.nextInt(3) == 0,
          random.nextInt(2) == 0,
          random.nextInt(4) == 0,
          random.nextInt(4) == 0,
          random.nextInt(4) == 0,
          random.nextInt(2) == 0 ? "\n" : "\r\n",
          List.of("UTF-8", "UTF-16", "UTF-16LE", "windows-1252").get(random.nextInt(4)));
    }

    byte[] write(List<double[]> numbers, List<String> kinds) throws IOException {
      StringBuilder text = new StringBuilder(title ? "Größen aller Pflanzen" + lineEnd : "");
      if (header) {
        append(text, "größe", "alter", "höhe", "farbe");
      }
      for (int row = 0; row < numbers.size(); row++) {
        double[] cells = numbers.get(row);
        append(text, number(cells[0]), number(cells[1]), number(cells[2]), kinds.get(row));
      }
      byte[] bytes = text.toString().getBytes(Charset.forName(charset));
      if (!gzipped) {
        return bytes;
      }
      ByteArrayOutputStream packed = new ByteArrayOutputStream();
      try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
        gzip.write(bytes);
      }
      return packed.toByteArray();
    }

    private String number(double value) {
      String text = Double.toString(value);
      return decimalComma ? text.replace('.', ',') : text;
    }

    private void append(StringBuilder text, String... cells) {
      for (int i = 0; i < cells.length; i++) {
        text.append(i == 0 ? "" : String.valueOf(separator));
        text.append(quoted ? "\"" + cells[i] + "\"" : cells[i]);
      }
      text.append(trailing ? String.valueOf(separator) : "").append(lineEnd);
    }
  }
}
