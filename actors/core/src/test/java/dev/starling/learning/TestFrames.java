package dev.starling.learning;

import dev.starling.learning.message.PeerMessage;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** Cuts what a learner asks to be sent into frames, as a host does. */
public final class TestFrames {
  private TestFrames() {}

  /** Hands the frames of {@code message} to {@code each}, all in the one object {@code frame}. */
  public static void of(
      PeerMessage message, int source, int length, TestFrame frame, Consumer<TestFrame> each) {
    of(message, source, length, null, frame, each);
  }

  /** Cuts {@code message} into frames of at most the lengths that {@code lengths} supplies. */
  public static void of(
      PeerMessage message,
      int source,
      IntSupplier lengths,
      TestFrame frame,
      Consumer<TestFrame> each) {
    of(message, source, 0, lengths, frame, each);
  }

  /**
   * Takes a fixed length if {@code lengths} is null: a lambda would count as the learner's
   * allocation.
   */
  private static void of(
      PeerMessage message,
      int source,
      int length,
      IntSupplier lengths,
      TestFrame frame,
      Consumer<TestFrame> each) {
    frame
        .push(source, message.target(), message.sequence())
        .sourceVersion(message.sourceVersion())
        .integral(message.capacityIntegral());
    if (message.headKind() != null) {
      each.accept(frame.value(message.headKind(), message.value()));
    }
    long[] versions = message.versions();
    int count;
    for (int at = 0; versions != null && at < versions.length; at += count) {
      count = Math.min(lengths == null ? length : lengths.getAsInt(), versions.length - at);
      each.accept(frame.versions(versions, at, count).as(message.versionsKind()));
    }
    for (int at = message.firstParameter(); at < message.endParameter(); at += count) {
      count = Math.min(lengths == null ? length : lengths.getAsInt(), message.endParameter() - at);
      each.accept(frame.parameters(message.parameters(), at, count).as(message.parametersKind()));
    }
  }
}
