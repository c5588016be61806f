package dev.starling.kryo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.esotericsoftware.kryo.io.Output;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@link Old} and {@link New} stand for the classes of two builds. */
@SuppressWarnings("SameNameButDifferent") // Types are matched by name.
class StoredMessageReaderTest {
  private static final Map<String, List<String>> OLD_POSITIONS =
      Map.of("StoredMessageReaderTest$Old$Run.counts", List.of("SENT", "MIXED"));
  private static final Map<String, List<String>> NEW_POSITIONS =
      Map.of("StoredMessageReaderTest$New$Run.counts", List.of("LOST", "MIXED", "SENT"));
  private static final Map<String, Object> ADDED =
      Map.of("StoredMessageReaderTest$New$Score.weight", 1.5);
  private static final Old.Run RUN =
      new Old.Run(
          "größe",
          -7,
          Old.End.SECONDS,
          new Old.Score(3, true),
          List.of(new Old.Score(Long.MIN_VALUE, false)),
          List.of(2, 300),
          new Old.Retired(List.of(Old.End.UPDATES), 0.5f, 9L),
          new long[] {10, 20});

  private interface Old {
    enum End {
      UPDATES,
      SECONDS
    }

    record Score(long updates, boolean isBest) {}

    record Retired(List<End> ends, float share, Long boxed) {}

    record Run(
        String id,
        int seed,
        End end,
        Score best,
        List<Score> scores,
        List<Integer> layers,
        Retired retired,
        long[] counts) {}
  }

  private interface New {
    enum End {
      SECONDS,
      STOPPED,
      UPDATES
    }

    record Score(double weight, boolean isBest, long updates) {}

    record Run(
        long[] counts,
        String id,
        int seed,
        End end,
        Score best,
        List<Score> scores,
        List<Integer> layers) {}
  }

  @Test
  void shouldReadWhatTheSameBuildHasWritten() {
    StoredMessageReader reader =
        new StoredMessageReader(
            List.of(Old.Run.class), MessageSchema.parse(schema()), Map.of(), OLD_POSITIONS);

    assertThat(reader.obstacles()).isEmpty();
    assertThat(reader.read(bytes(), 0, Old.Run.class, null))
        .usingRecursiveComparison()
        .isEqualTo(RUN);
  }

  @Test
  void shouldMatchComponentsConstantsAndPositionsByName() {
    assertThat(readerOfNew(schema(), ADDED).read(bytes(), 0, New.Run.class, null))
        .usingRecursiveComparison()
        .isEqualTo(
            new New.Run(
                new long[] {0, 20, 10},
                "größe",
                -7,
                New.End.SECONDS,
                new New.Score(1.5, true, 3),
                List.of(new New.Score(1.5, false, Long.MIN_VALUE)),
                List.of(2, 300)));
  }

  @Test
  void shouldInventNoValueForAnAddedComponent() {
    assertThatThrownBy(() -> readerOfNew(schema(), Map.of()).read(bytes(), 0, New.Run.class, null))
        .isInstanceOf(MalformedMessageException.class)
        .hasMessageEndingWith("Score.weight was not written, and has no value");
  }

  @Test
  void shouldListEveryChangeThatWouldLoseStoredValues() {
    String writer =
        schema()
            .replace("List<Integer>", "List<Long>")
            .replace(" UPDATES", " PATIENCE")
            .replace(" SENT", " PUSHED");

    assertThat(readerOfNew(writer, Map.of()).obstacles())
        .map(line -> line.replace("StoredMessageReaderTest$New$", ""))
        .containsExactlyInAnyOrder(
            "Score.weight was not written, and has no value",
            "Run.layers has another type",
            "End has no constant PATIENCE",
            "Run.counts has lost the position PUSHED",
            "this build has no type Retired");
  }

  @Test
  void shouldRefuseAMessageThatIsCutOrTooLong() {
    StoredMessageReader reader = readerOfNew(schema(), ADDED);
    byte[] whole = bytes();

    for (int length = 0; length <= whole.length + 1; length++) {
      byte[] damaged = Arrays.copyOf(whole, length);
      if (length != whole.length) {
        assertThatThrownBy(() -> reader.read(damaged, 0, New.Run.class, null), "%d bytes", length)
            .isInstanceOf(MalformedMessageException.class);
      }
    }
  }

  private static StoredMessageReader readerOfNew(String writer, Map<String, Object> added) {
    return new StoredMessageReader(
        List.of(New.Run.class),
        MessageSchema.parse(writer.replace("$Old$", "$New$")),
        added,
        NEW_POSITIONS);
  }

  private static String schema() {
    return MessageSchema.of(Old.Run.class, OLD_POSITIONS).text();
  }

  private static byte[] bytes() {
    Output output = new Output(256, -1);
    output.setVariableLengthEncoding(false);
    new Registry(List.of(Old.Run.class))
        .newKryo(new ActorRefs(null))
        .writeClassAndObject(output, RUN);
    return output.toBytes();
  }
}
