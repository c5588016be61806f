package dev.starling.data.source;

import dev.starling.data.DataException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/** Recognizes formats that Starling does not read, to refuse them by name and with advice. */
final class OtherFormats {
  /** Number of bytes that {@link #refuse} needs. */
  static final int START_BYTES = 512;

  /**
   * @param start matches the first bytes, decoded as ISO 8859-1
   */
  private record Format(Pattern start, String advice) {
    Format(String start, String advice) {
      this(Pattern.compile(start, Pattern.DOTALL), advice);
    }
  }

  private static final String TEXT = "(\\xEF\\xBB\\xBF)?\\s*";

  private static final List<Format> FORMATS =
      List.of(
          new Format("PK\\x03\\x04", "a workbook or an archive: export the sheet as CSV"),
          new Format("\\xD0\\xCF\\x11\\xE0", "an old Excel workbook: export the sheet as CSV"),
          new Format(
              "PAR[1E].{0,3}\\x00|PARE\\x15",
              "an encrypted Parquet file: write it without encryption"),
          new Format("ARROW1\\x00|FEA1\\x00", "an Arrow or Feather file: write it as CSV"),
          new Format("Obj\\x01", "an Avro file: write it as CSV"),
          new Format("ORC[\\x00-\\x08\\x0A\\x11]", "an ORC file: write it as CSV"),
          new Format("SQLite format 3", "an SQLite database: write the table as CSV"),
          new Format("\\x93NUMPY", "a NumPy array: write it with numpy.savetxt"),
          new Format("\\x89HDF", "an HDF5 file: write the table as CSV"),
          new Format("MATLAB \\d\\.\\d MAT", "a MATLAB file: write it with writematrix"),
          new Format("\\x80[\\x02-\\x05]", "a Python pickle: write the table as CSV"),
          new Format("RD[AX][23]\\n|X\\n\\x00\\x00", "an R data file: write it with write.csv"),
          new Format("\\$FL[23]@", "an SPSS file: export it as CSV"),
          new Format("<stata_dta>", "a Stata file: export it as CSV"),
          new Format("\\x00{12}\\xC2\\xEA\\x81|HEADER RECORD\\*", "a SAS file: export it as CSV"),
          new Format("%PDF", "a PDF: save the table as CSV"),
          new Format("\\x89PNG|\\xFF\\xD8\\xFF", "an image: write images as IDX files or as CSV"),
          new Format("\\x28\\xB5\\x2F\\xFD", "compressed with zstd: use gzip, bzip2 or xz"),
          new Format("\\x04\\x22\\x4D\\x18", "compressed with LZ4: use gzip, bzip2 or xz"),
          new Format("\\x1F\\x9D", "compressed with compress (.Z): use gzip, bzip2 or xz"),
          new Format("7z\\xBC\\xAF|Rar!\\x1A|.{257}ustar[\\x00 ]", "an archive: unpack it first"),
          new Format("\\x00\\x00\\x08", "one of the IDX files: name the folder of all four"),
          new Format("%%MatrixMarket", "a Matrix Market file: write it in LIBSVM format"),
          new Format(
              "version https://git-lfs", "a Git LFS pointer: fetch the data with git lfs pull"),
          new Format(
              TEXT + "(?i)<(!doctype html|html)", "a web page: download the raw file instead"),
          new Format(TEXT + "<\\?xml", "an XML file: write the table as CSV"),
          new Format(
              TEXT + "\\[\\s*[\\[{]",
              "a JSON array: write one object per line (JSON lines), as jq -c '.[]' does"),
          new Format(
              "[-+\\d.]+( [-+\\d.]+){0,2} ('?\\w+ ?)?\\|\\w* [^\\s|:]+(:[-+.\\d]| [^\\s|])",
              "in Vowpal Wabbit's format: write it in LIBSVM format or as CSV"));

  private OtherFormats() {}

  /**
   * @param start the first {@link #START_BYTES} of the input, after decompression
   * @throws DataException if they are those of a known format that is not read
   */
  static void refuse(String name, byte[] start) {
    String text = new String(start, StandardCharsets.ISO_8859_1);
    for (Format format : FORMATS) {
      if (format.start().matcher(text).lookingAt()) {
        throw new DataException(name + " is " + format.advice())
            .sharing("the file is " + format.advice());
      }
    }
  }
}
