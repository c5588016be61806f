package dev.starling.data.parquet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.SimpleGroup;
import org.apache.parquet.hadoop.example.ExampleParquetWriter;
import org.apache.parquet.io.LocalOutputFile;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.GroupType;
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
    return write(file, fields, Map.of("pandas", pandas), rows);
  }

  /** A list is written as {@code [1 null 3]}, and the fields of a struct as {@code a;b}. */
  public static Path write(
      Path file, String fields, Map<String, String> metadata, List<String> rows)
      throws IOException {
    MessageType schema = MessageTypeParser.parseMessageType("message m {" + fields + "}");
    Files.createDirectories(file.getParent());
    try (var writer =
        ExampleParquetWriter.builder(new LocalOutputFile(file))
            .withConf(new PlainParquetConfiguration())
            .withType(schema)
            .withExtraMetaData(metadata)
            .withRowGroupRowCountLimit(16)
            .build()) {
      for (String row : rows) {
        writer.write(group(schema, row.split(",", -1)));
      }
    }
    return file;
  }

  private static SimpleGroup group(GroupType schema, String[] cells) {
    SimpleGroup group = new SimpleGroup(schema);
    for (int i = 0; i < cells.length; i++) {
      if (cells[i].startsWith("[")) {
        Group list = group.addGroup(i);
        for (String element : cells[i].replaceAll("[\\[\\]]", "").split(" ", -1)) {
          if (!element.isEmpty()) {
            list.add(
                0,
                group(
                    list.getType().getType(0).asGroupType(),
                    new String[] {element.replace("null", "")}));
          }
        }
      } else if (!cells[i].isEmpty() && schema.getType(i) instanceof GroupType struct) {
        group.add(i, group(struct, cells[i].split(";", -1)));
      } else if (!cells[i].isEmpty()) {
        switch (schema.getType(i).asPrimitiveType().getPrimitiveTypeName()) {
          case INT32 -> group.add(i, Integer.parseInt(cells[i]));
          case INT64 -> group.add(i, Long.parseLong(cells[i]));
          case FLOAT -> group.add(i, Float.parseFloat(cells[i]));
          case DOUBLE -> group.add(i, Double.parseDouble(cells[i]));
          case BOOLEAN -> group.add(i, Boolean.parseBoolean(cells[i]));
          case INT96, FIXED_LEN_BYTE_ARRAY ->
              group.add(i, Binary.fromConstantByteArray(HexFormat.of().parseHex(cells[i])));
          default -> group.add(i, cells[i]);
        }
      }
    }
    return group;
  }
}
