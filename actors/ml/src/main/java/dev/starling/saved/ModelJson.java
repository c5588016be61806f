package dev.starling.saved;

import dev.starling.check.Check;
import dev.starling.data.DataSchema;
import dev.starling.data.Scale;
import dev.starling.data.schema.RequiredPrimitives;
import dev.starling.model.ColumnEmbedding;
import dev.starling.model.EmbeddingFit;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/** Serializes a {@link ModelDescription} to and from {@code model.json}. Stateless. */
public final class ModelJson {
  /**
   * The newest format version; increment it when a reader of the previous version would misread the
   * file. Format 2 adds time columns, pooled categories, asinh and numbered features, and is
   * written only for a model that has one of them. Format 3 is written only for a model with
   * embeddings, and format 4 only for one with a mapping.
   */
  static final int FORMAT = 4;

  private static final JsonMapper MAPPER =
      // A category is as long as its cell, which only the heap limits.
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build())
                  .build())
          .configureForJackson2()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .annotationIntrospector(new RequiredPrimitives())
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private static final LinePerEntry LINES = new LinePerEntry();
  private static final ObjectWriter WRITER =
      MAPPER
          .writer()
          .with(new DefaultPrettyPrinter().withObjectIndenter(LINES).withArrayIndenter(LINES));

  private ModelJson() {}

  /** Returns JSON with one line per layer and column, and a trailing newline. */
  public static String write(ModelDescription model) {
    ModelDocument document = ModelDocument.of(formatOf(model), model);
    return WRITER.writeValueAsString(document) + "\n";
  }

  /** Returns the description of a model that has a schema, and no name or layers. */
  public static String writeSchema(DataSchema schema) {
    return write(new ModelDescription("", "", 0, List.of(), List.of(), "", schema, List.of()));
  }

  private static int formatOf(ModelDescription model) {
    if (!model.data().mapping().isEmpty()) {
      return FORMAT;
    }
    if (!model.embeddings().isEmpty()) {
      return 3;
    }
    boolean fitsFirst =
        !ModelDocument.isNumbered(model.data())
            && model.data().columns().stream()
                .noneMatch(column -> column.isTime() || column.isPooled())
            && model.data().scales().stream().allMatch(Scale::isLinear);
    return fitsFirst ? 1 : 2;
  }

  /**
   * Parses the output of {@link #write}, ignoring unknown keys.
   *
   * @throws IllegalArgumentException with a one-line message if the text is not a model description
   *     or has an unknown format version
   */
  public static ModelDescription read(String json) {
    try {
      JsonNode tree = MAPPER.readTree(json);
      requireKnown(tree.path("format"), tree.path("starling").asString("another version"));
      return MAPPER.treeToValue(tree, ModelDocument.class).description();
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          "damaged, or not a model description: " + e.getOriginalMessage() + where(e), e);
    }
  }

  /** Returns embeddings as the list that {@code model.json} has under that name; "" for none. */
  public static String writeEmbeddings(List<ColumnEmbedding> embeddings) {
    return embeddings.isEmpty()
        ? ""
        : MAPPER
            .valueToTree(embeddings.stream().map(ModelDocument.EmbeddingEntry::of).toList())
            .toString();
  }

  /**
   * Reverses {@link #writeEmbeddings}.
   *
   * @throws IllegalArgumentException if the text holds no embeddings of that schema
   */
  public static List<ColumnEmbedding> readEmbeddings(String json, DataSchema schema) {
    if (json.isEmpty()) {
      return List.of();
    }
    try {
      ModelDocument.EmbeddingEntry[] entries =
          MAPPER.readValue(json, ModelDocument.EmbeddingEntry[].class);
      if (entries != null && !Arrays.asList(entries).contains(null)) {
        List<ColumnEmbedding> embeddings =
            Stream.of(entries).map(ModelDocument.EmbeddingEntry::embedding).toList();
        if (EmbeddingFit.matches(embeddings, schema)) {
          return embeddings;
        }
      }
      throw new IllegalArgumentException("the embeddings do not match the schema");
    } catch (JacksonException malformed) {
      throw new IllegalArgumentException("the embeddings are malformed", malformed);
    }
  }

  private static void requireKnown(JsonNode format, String writer) {
    Check.argument(format.isInt(), "not a model description: it has no format number");
    if (format.intValue() < 1 || format.intValue() > FORMAT) {
      throw new IllegalArgumentException(
          "format %d, written by Starling %s; this version reads formats 1 to %d"
              .formatted(format.intValue(), writer, FORMAT));
    }
  }

  private static String where(JacksonException e) {
    return e.getLocation() == null || e.getLocation().getLineNr() < 1
        ? ""
        : " at line " + e.getLocation().getLineNr();
  }

  /**
   * JSON indenter that puts each top-level key and each list entry on a single line of its own, so
   * that hundreds of columns read like a table. Stateless.
   */
  private static final class LinePerEntry implements DefaultPrettyPrinter.Indenter {
    private static final int ENTRIES = 2;

    @Override
    public void writeIndentation(JsonGenerator json, int level) {
      // Use the nesting depth: level is one lower before a closing bracket, to align it with the
      // opening one.
      boolean withinEntry = json.streamWriteContext().getNestingDepth() > ENTRIES;
      json.writeRaw(withinEntry ? " " : "\n" + "  ".repeat(level));
    }

    @Override
    public boolean isInline() {
      return false;
    }
  }
}
