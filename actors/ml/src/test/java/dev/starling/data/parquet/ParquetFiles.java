package dev.starling.data.parquet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.example.data.simple.SimpleGroup;
import org.apache.parquet.hadoop.example.ExampleParquetWriter;
import org.apache.parquet.io.LocalOutputFile;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.MessageTypeParser;

/** Writes Parquet files with page checksums and row groups of 16 rows. */
public final class ParquetFiles {
  private ParquetFiles() {}

  /**
   * @param rows comma-separated physical values; an empty one is null
   */
  public static Path write(Path file, String fields, String pandas, List<String> rows)
      throws IOException {
    MessageType schema = MessageTypeParser.parseMessageType("message m {" + fields + "}");
    Files.createDirectories(file.getParent());
    try (var writer =
        ExampleParquetWriter.builder(new LocalOutputFile(file))
            .withConf(new PlainParquetConfiguration())
            .withType(schema)
            .withExtraMetaData(Map.of("pandas", pandas))
            .withRowGroupRowCountLimit(16)
            .build()) {
      for (String row : rows) {
        writer.write(group(schema, row.split(",", -1)));
      }
    }
    return file;
  }

  private static SimpleGroup group(MessageType schema, String[] cells) {
    SimpleGroup group = new SimpleGroup(schema);
    for (int i = 0; i < cells.length; i++) {
      if (!cells[i].isEmpty()) {
        switch (schema.getType(i).asPrimitiveType().getPrimitiveTypeName()) {
          case INT32 -> group.add(i, Integer.parseInt(cells[i]));
          case INT64 -> group.add(i, Long.parseLong(cells[i]));
          case FLOAT -> group.add(i, Float.parseFloat(cells[i]));
          case DOUBLE -> group.add(i, Double.parseDouble(cells[i]));
          default -> group.add(i, cells[i]);
        }
      }
    }
    return group;
  }
}
