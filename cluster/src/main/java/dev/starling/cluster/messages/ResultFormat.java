package dev.starling.cluster.messages;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.SerializationExtension;
import dev.starling.actor.ControlMessage;
import dev.starling.cluster.files.FileMessage;
import dev.starling.gossiprate.ControlSettings;
import dev.starling.kryo.MalformedMessageException;
import dev.starling.kryo.MessageSchema;
import dev.starling.kryo.StoredMessageReader;
import dev.starling.measure.CounterTotals;
import dev.starling.model.Criterion;
import dev.starling.run.PersonalSettings;
import dev.starling.run.ScoreTarget;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file format of the messages in a node's store, its queue and its unfetched results, which
 * every later build reads.
 *
 * <p>A file of format 2 has the line {@code starling results 2 LENGTH}, a {@link MessageSchema} of
 * that length, and the serialized message. Format 1, of release 0.8, is the message alone, and its
 * schema is a resource. A change of the records needs no new format. Thread-safe.
 */
public record ResultFormat(ActorSystem<?> system) {
  private static final int VERSION = 2;
  private static final Pattern HEADER = Pattern.compile("starling results (\\d{1,9}) (\\d{1,9})\n");
  private static final int MAX_HEADER_BYTES = 40;

  /**
   * For each component that a stored record has gained since release 0.8, its value in the results
   * that lack it. The key is the class without its package, a dot and the component.
   */
  private static final Map<String, Object> ADDED =
      Map.ofEntries(
          Map.entry("NodeDeparture.stoppedBy", ""),
          Map.entry("RunResult.failure", ""),
          Map.entry("RunDescription.personal", PersonalSettings.NONE),
          Map.entry("RunDescription$Data.extendsKnots", false),
          // The target has ended the run or not, and its configuration still names it.
          Map.entry("RunDescription$Limits.until", ScoreTarget.NONE),
          Map.entry("RunDescription$Limits.monitor", Criterion.LOSS),
          Map.entry("LearnerScore.metrics", List.of()),
          Map.entry("RunProgress.metrics", List.of()),
          Map.entry("Checkpoints.restarts", 0),
          Map.entry("ControlSettings.minUpdateLength", ControlSettings.MIN_CHEAP_LENGTH),
          Map.entry("OptimizerSettings.squareDecay", 0.999),
          Map.entry("OptimizerSettings.clipNorm", 0.0),
          Map.entry("StepSchedule.warmupUpdates", 100));

  private static final Map<String, List<String>> POSITIONS =
      Map.of("CounterTotals.counts", CounterTotals.names());

  private static final ClassValue<byte[]> HEADERS =
      new ClassValue<>() {
        @Override
        protected byte[] computeValue(Class<?> message) {
          String schema = MessageSchema.of(message, POSITIONS).text();
          return ("starling results " + VERSION + " " + schema.length() + "\n" + schema)
              .getBytes(ISO_8859_1);
        }
      };

  private record Header(MessageSchema schema, int bytes) {
    StoredMessageReader reader() {
      return new StoredMessageReader(
          List.of(
              StoredOutcome.class,
              LinksRead.class,
              StoredQueue.class,
              CoordinatorMessage.Submit.class,
              FileMessage.KeptFiles.class),
          schema,
          ADDED,
          POSITIONS);
    }
  }

  public byte[] write(ControlMessage message) {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    file.writeBytes(HEADERS.get(message.getClass()));
    file.writeBytes(SerializationExtension.get(Adapter.toClassic(system)).serialize(message).get());
    return file.toByteArray();
  }

  /**
   * Decodes a file of any format up to {@value #VERSION}.
   *
   * @throws IllegalArgumentException if the file is damaged, or its format is unknown
   */
  public <M> M read(byte[] file, Class<M> message) {
    try {
      Header header = headerOf(file);
      return header
          .reader()
          .read(file, header.bytes(), message, (ExtendedActorSystem) Adapter.toClassic(system));
    } catch (MalformedMessageException fault) {
      throw new IllegalArgumentException(fault.getMessage(), fault);
    }
  }

  /** Lists what this build could not read of the messages in the schema of {@code file}. */
  public static List<String> obstacles(byte[] file) {
    return headerOf(file).reader().obstacles();
  }

  private static Header headerOf(byte[] file) {
    Matcher line =
        HEADER.matcher(new String(file, 0, Math.min(file.length, MAX_HEADER_BYTES), ISO_8859_1));
    if (!line.lookingAt()) {
      return new Header(schemaOfFormat1(), 0);
    }
    int version = Integer.parseInt(line.group(1));
    int length = Integer.parseInt(line.group(2));
    if (version != VERSION) {
      throw new IllegalArgumentException(
          "the results have format %d, and this Starling reads the formats up to %d"
              .formatted(version, VERSION));
    }
    if (length > file.length - line.end()) {
      throw new IllegalArgumentException("the file ends within its schema");
    }
    return new Header(
        MessageSchema.parse(new String(file, line.end(), length, ISO_8859_1)), line.end() + length);
  }

  private static MessageSchema schemaOfFormat1() {
    try (InputStream in = ResultFormat.class.getResourceAsStream("results-1.schema")) {
      return MessageSchema.parse(new String(in.readAllBytes(), ISO_8859_1));
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }
}
