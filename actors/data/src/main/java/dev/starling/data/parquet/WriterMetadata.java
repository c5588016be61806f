package dev.starling.data.parquet;

import dev.starling.data.DataSchema;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.MessageType;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The facts on columns that pandas, Arrow and Spark keep beside Parquet's own schema. */
final class WriterMetadata {
  private static final ObjectMapper JSON = new ObjectMapper();

  // Positions of fields in Arrow's Message.fbs and Schema.fbs
  private static final int MESSAGE_HEADER = 2;
  private static final int SCHEMA_FIELDS = 1;
  private static final int FIELD_NAME = 0;
  private static final int FIELD_TYPE_TAG = 2;
  private static final int FIELD_TYPE = 3;
  private static final int FIELD_DICTIONARY = 4;
  private static final int FIELD_CHILDREN = 5;
  private static final int DURATION_UNIT = 0;
  private static final int TAG_OF_DURATION = 18;

  final Set<String> indices = new HashSet<>();
  final Set<String> pandasCategories = new HashSet<>();
  final Set<String> pandasDurations = new HashSet<>();
  final Set<String> arrowCategories = new HashSet<>();

  /** The unit of each column that may hold durations. */
  final Map<String, String> units = new HashMap<>();

  private ByteBuffer arrow;

  WriterMetadata(Map<String, String> entries, MessageType schema) throws IOException {
    // Python writes NaN and Infinity, which JSON lacks.
    JsonNode pandas =
        JSON.reader()
            .with(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .readTree(entries.getOrDefault("pandas", "{}"));
    for (JsonNode index : pandas.path("index_columns")) {
      if (index.isString()) {
        indices.add(index.asString(""));
      }
    }
    for (JsonNode column : pandas.path("columns")) {
      if (column.path("pandas_type").asString("").equals("categorical")) {
        pandasCategories.add(column.path("name").asString(""));
      }
      if (column.path("numpy_type").asString("").startsWith("timedelta64")) {
        pandasDurations.add(column.path("name").asString(""));
      }
    }
    try {
      if (entries.containsKey("ARROW:schema")) {
        arrow =
            ByteBuffer.wrap(Base64.getMimeDecoder().decode(entries.get("ARROW:schema")))
                .order(ByteOrder.LITTLE_ENDIAN);
        // The message follows its length, and since Arrow 0.15 a marker before that.
        int message = follow(arrow.getInt(0) == -1 ? 8 : 4);
        addFields(field(follow(field(message, MESSAGE_HEADER)), SCHEMA_FIELDS), schema, "");
      }
      for (JsonNode field :
          JSON.readTree(entries.getOrDefault("org.apache.spark.sql.parquet.row.metadata", "{}"))
              .path("fields")) {
        if (field.path("type").asString("").matches("interval (day|hour|minute|second).*")) {
          units.put(field.path("name").asString(""), "us");
        }
      }
    } catch (JacksonException | IllegalArgumentException | IndexOutOfBoundsException unreadable) {
      // The rows are sound without these entries.
      units.clear();
      arrowCategories.clear();
    }
    for (ColumnDescriptor column : schema.getColumns()) {
      TimeColumns.unitOf(column.getPrimitiveType())
          .ifPresent(unit -> units.put(String.join(".", column.getPath()), unit));
    }
  }

  /** Follows Parquet's schema, which bounds the work whatever the offsets are. */
  private void addFields(int reference, GroupType group, String prefix) {
    int vector = follow(reference);
    int count = reference == 0 ? 0 : Math.min(arrow.getInt(vector), group.getFieldCount());
    for (int i = 0; i < count; i++) {
      int field = follow(vector + Integer.BYTES * (1 + i));
      int text = follow(field(field, FIELD_NAME));
      String name =
          StandardCharsets.UTF_8
              .decode(arrow.slice(text + Integer.BYTES, arrow.getInt(text)))
              .toString();
      if (field(field, FIELD_DICTIONARY) != 0) {
        arrowCategories.add(prefix + name);
      }
      if (arrow.get(field(field, FIELD_TYPE_TAG)) == TAG_OF_DURATION) {
        int unit = field(follow(field(field, FIELD_TYPE)), DURATION_UNIT);
        units.put(prefix + name, unit == 0 ? "ms" : DataSchema.UNITS.get(arrow.getShort(unit)));
      }
      if (group.getType(i) instanceof GroupType inner) {
        addFields(field(field, FIELD_CHILDREN), inner, prefix + name + ".");
      }
    }
  }

  /** Returns the position of a field of a FlatBuffers table; 0 if it has its default. */
  private int field(int table, int index) {
    int vtable = table - arrow.getInt(table);
    int offset = 4 + 2 * index < arrow.getChar(vtable) ? arrow.getChar(vtable + 4 + 2 * index) : 0;
    return offset == 0 ? 0 : table + offset;
  }

  private int follow(int reference) {
    return reference + arrow.getInt(reference);
  }
}
