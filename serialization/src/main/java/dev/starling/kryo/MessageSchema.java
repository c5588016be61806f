package dev.starling.kryo;

import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The layout in which one build writes messages. Stored beside a message, it lets a {@link
 * StoredMessageReader} of another build decode it, as the writer's schema does in Avro.
 *
 * <p>The text has one line for each definition: its kind, its id, its name and its members.
 *
 * <pre>
 *   record 4711 Score loss:double parts:*List&lt;Part&gt;
 *   enum 815 End UPDATES SECONDS
 *   positions 0 Totals.counts SENT RECEIVED
 * </pre>
 *
 * <p>Names have no package, so that a class may move. Components are listed as Kryo writes them,
 * sorted by name, and a star marks those whose value follows the id of its class.
 */
public record MessageSchema(List<Definition> definitions) {
  static final String RECORD = "record";
  static final String ENUM = "enum";
  static final String POSITIONS = "positions";
  static final String TAGGED = "*";

  /** One line of the text. */
  public record Definition(String kind, int id, String name, List<String> members) {}

  /**
   * Describes the types that can be reached from {@code message} in this build.
   *
   * @param positions for each {@code long[]} that is indexed by an enum, the names of its
   *     positions, under a key such as {@code Totals.counts}
   */
  public static MessageSchema of(Class<?> message, Map<String, List<String>> positions) {
    List<Definition> definitions = new ArrayList<>();
    for (Class<?> type : new Registry(List.of(message)).types()) {
      List<String> members =
          type.isEnum()
              ? Arrays.stream(type.getEnumConstants()).map(each -> ((Enum<?>) each).name()).toList()
              : Arrays.stream(type.getRecordComponents())
                  .sorted(Comparator.comparing(RecordComponent::getName))
                  .map(component -> component.getName() + ":" + typeOf(component))
                  .toList();
      definitions.add(
          new Definition(
              type.isEnum() ? ENUM : RECORD, Registry.idOf(type), nameOf(type), members));
      positions.forEach((array, names) -> {
        if (array.startsWith(nameOf(type) + ".")) {
          definitions.add(new Definition(POSITIONS, 0, array, names));
        }
      });
    }
    definitions.sort(Comparator.comparing(Definition::name));
    return new MessageSchema(definitions);
  }

  /**
   * Parses the {@link #text} of any build.
   *
   * @throws MalformedMessageException if a line is no definition
   */
  public static MessageSchema parse(String text) {
    return new MessageSchema(text.lines().map(MessageSchema::definition).toList());
  }

  private static Definition definition(String line) {
    List<String> words = List.of(line.split(" ", -1));
    if (words.size() < 3 || !words.get(1).matches("\\d{1,9}")) {
      throw new MalformedMessageException("a line of the schema lacks a kind, an id or a name");
    }
    return new Definition(
        words.get(0), Integer.parseInt(words.get(1)), words.get(2), words.subList(3, words.size()));
  }

  public String text() {
    return definitions.stream()
        .map(each ->
            String.join(" ", each.kind(), "" + each.id(), each.name())
                + each.members().stream().map(member -> " " + member).collect(Collectors.joining())
                + "\n")
        .collect(Collectors.joining());
  }

  static String nameOf(Class<?> type) {
    return withoutPackages(type.getTypeName());
  }

  private static String typeOf(RecordComponent component) {
    boolean isFinal = Modifier.isFinal(component.getType().getModifiers());
    return (isFinal ? "" : TAGGED) + withoutPackages(component.getGenericType().getTypeName());
  }

  static String withoutPackages(String typeName) {
    return typeName.replaceAll("\\w+\\.| ", "");
  }
}
