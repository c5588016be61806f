package dev.starling.data.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataException;
import dev.starling.data.DataFingerprint;
import dev.starling.data.HeapFullException;
import dev.starling.data.SourceKind;
import dev.starling.data.SourceSpec;
import dev.starling.data.text.Pipes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

class InputFormsTest {
  private static final String HALF = "1 1:6.5 2:1.5\n-1 1:2.5 2:4.5\n".repeat(10);

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"gz", "bz2", "xz"})
  void shouldReadAllStreamsOfACompressedFileAndRefuseATruncatedOne(String kind) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (int stream = 0; stream < 2; stream++) {
      try (OutputStream out =
          switch (kind) {
            case "gz" -> new GZIPOutputStream(bytes);
            case "bz2" -> new BZip2CompressorOutputStream(bytes, 1);
            default -> new XZOutputStream(bytes, new LZMA2Options(0));
          }) {
        out.write(HALF.getBytes(UTF_8));
      }
    }
    byte[] cut = Arrays.copyOf(bytes.toByteArray(), bytes.size() - 12);

    assertThat(fingerprint(write(bytes.toByteArray())))
        .isEqualTo(fingerprint(write((HALF + HALF).getBytes(UTF_8))));
    assertThatThrownBy(() -> fingerprint(write(cut))).isInstanceOf(DataException.class);
  }

  @Test
  void shouldReadAPipeInSeveralPassesAndAnewAfterItsRelease() throws Exception {
    Path pipe = directory.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    assertThat(DataSource.parse("libsvm:" + pipe + "?scale=none").pipes()).containsExactly(pipe);
    for (String text : List.of(HALF, HALF + HALF)) {
      Path file = write(text.getBytes(UTF_8));
      Process writer = new ProcessBuilder("cp", file.toString(), pipe.toString()).start();
      try {
        assertThat(fingerprint(pipe)).isEqualTo(fingerprint(file));
      } finally {
        Pipes.release(pipe);
        writer.destroy();
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " -> ",
      textBlock =
          """
          1 |f height:6.09 width:1.94 -> in Vowpal Wabbit's format
          -1 2.0 'a7| cheap pills     -> in Vowpal Wabbit's format
          [{"a": 1}, {"a": 2}]        -> a JSON array
          <!DOCTYPE html>             -> a web page
          (µ/ý1234                    -> compressed with zstd
          %%MatrixMarket matrix       -> a Matrix Market file
          """)
  void shouldNameAFormatThatItDoesNotRead(String start, String format) throws IOException {
    Path file = write(start.getBytes(ISO_8859_1));

    assertThatThrownBy(() -> fingerprint(file)).hasMessageStartingWith(file + " is " + format);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1 | 2.5 | oak", "1|red oak|2", "PAR1,PAR2,y", "ORCID,x", "[m],[kg]"})
  void shouldNotTakeATableForAnotherFormat(String start) throws IOException {
    assertThat(kindOf(start)).isEqualTo(SourceKind.TABLE);
  }

  @Test
  void shouldRecognizeALibsvmLineOfManyPairs() throws IOException {
    assertThat(kindOf("1" + " 7:1".repeat(50_000))).isEqualTo(SourceKind.LIBSVM);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2023-01-01 07:00:00,0.6,0.2",
        "0.6,2023-01-01 07:00:00,0.2",
        "0.6,2023-01-01 07:00",
        "\"2023-01-01 07:00:00\",1",
        "31.01.2024 17:30;0,5",
        "2023-01-01 07:00:00+01:00|1",
        "2023-01-01 07:00,123",
        "Mon 07:00,3,4",
        "4,John 3:16,a"
      })
  void shouldTakeCellsWithASpaceBeforeAColonForATable(String row) throws IOException {
    assertThat(kindOf("a,b\n" + (row + "\n").repeat(3))).isEqualTo(SourceKind.TABLE);
    assertThat(kindOf(row)).isEqualTo(SourceKind.TABLE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"1 7:00", "1,2 3:0.5 4:1", "spam 1:1,000", "1 1:0,5", "1 1:x", "a,b qid:x 1:2"})
  void shouldStillTakePairsForLibsvmEvenIfTheyAreMalformed(String line) throws IOException {
    assertThat(kindOf(line)).isEqualTo(SourceKind.LIBSVM);
  }

  private SourceKind kindOf(String text) throws IOException {
    SourceSpec source = SourceSpec.parse("csv:" + write(text.getBytes(UTF_8)));
    return KindGuess.of(source.path(), source);
  }

  @ParameterizedTest
  @CsvSource({
    "windows-31j, ①これは東京の会社です, ㈱大阪のさくら商店です",
    "x-windows-949, 서울특별시 사람입니다, 대한민국 부산광역시 사람입니다",
    "windows-1251, кошка, собака",
    "windows-1252, Bär, Wal",
    "windows-1252, 5 €, free",
    "windows-1252, Straße, Weg",
    "windows-1252, Grün, weiß",
    "windows-1252, süß, Größe",
    "GBK, 男, 女",
    "windows-1252, crème brûlée, façade",
    "windows-1252, perché più, così è",
    "windows-1252, Tromsø, Ærø på"
  })
  void shouldDetectTheCodePagesThatWindowsWrites(String charset, String first, String second) {
    String table = "x,y\n" + "1.5,%s\n2.5,%s\n".formatted(first, second).repeat(20);

    assertThat(ReadSamples.ofTable(table.getBytes(Charset.forName(charset)), "").classes())
        .containsExactlyInAnyOrder(first, second);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "UTF-16BE", "windows-1252"})
  void shouldReadAFirstNonAsciiCharacterLateInTheFile(String charset) {
    String table = "x,y\n" + "1.5,oak\n".repeat(30_000) + "2.5,Föhre €\n".repeat(2);

    assertThat(ReadSamples.ofTable(table.getBytes(Charset.forName(charset)), "").classes())
        .containsExactlyInAnyOrder("oak", "Föhre €");
  }

  /** The detector alone takes this text for GB18030. */
  @Test
  void shouldNeverTakeValidUtf8ForACodePage() {
    String table = "x,y\n" + "1.5,Łódź\n2.5,Świętokrzyskie\n".repeat(150);

    assertThat(ReadSamples.ofTable(table.getBytes(UTF_8), "").classes())
        .containsExactlyInAnyOrder("Łódź", "Świętokrzyskie");
  }

  @Test
  void shouldRefuseAHugeFeatureIndexWithItsNeed() throws IOException {
    Path file = write((HALF + "1 2000000000:1\n").getBytes(UTF_8));

    assertThatThrownBy(() -> fingerprint(file))
        .isInstanceOf(HeapFullException.class)
        .hasMessageContaining(file.toString())
        .hasMessageContaining("2,000,000,000 features");
  }

  private Path write(byte[] bytes) throws IOException {
    return Files.write(Files.createTempFile(directory, "data", ""), bytes);
  }

  private static String fingerprint(Path file) {
    return DataFingerprint.of(DataSources.open(file.toString(), 1), true);
  }
}
