package dev.starling.learning.push;

import dev.starling.gossiprate.NodeMeasurements;
import dev.starling.learning.message.FrameValidator;
import dev.starling.learning.message.FrameView;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;

/**
 * Samples the staleness for a node's controller, from the versions of a push that is about to be
 * mixed. Pushes arrive as a Poisson process, so the samples see the time average. Stateless.
 */
public final class LagSampler {
  private LagSampler() {}

  /**
   * Takes at most one sample per push; see {@link NodeMeasurements#addLag}.
   *
   * @param frame a frame of versions, which is ignored if the learner would reject it
   * @param known the receiver's versions before it mixes the push
   */
  public static void sample(
      FrameView frame, VersionVector known, boolean isRemote, NodeMeasurements into) {
    if (known.isCatchingUp() || !FrameValidator.isValidMetadata(frame, known)) {
      return;
    }
    if (!known.origins().isComplete()) {
      sampleTracked(frame, known, isRemote, into);
      return;
    }
    int index = known.ownColumn() - frame.offset();
    if (index < 0 || index >= frame.length()) {
      return;
    }
    long ofSender = known.of(frame.source());
    long ofReceiver = frame.version(index);
    if (areComparable(ofSender, frame.sourceVersion()) && areComparable(ofReceiver, known.own())) {
      into.addLag(
          isRemote,
          (double) (frame.sourceVersion() - ofSender),
          (double) (known.own() - ofReceiver));
    }
  }

  /**
   * In a large run, most pushes are between learners that no version vector tracks. The own count
   * then stands in for the true counts of the tracked origins: the errors cancel over all learners.
   */
  private static void sampleTracked(
      FrameView frame, VersionVector known, boolean isRemote, NodeMeasurements into) {
    if (frame.offset() != 0) {
      return;
    }
    double receiverLag = 0;
    double senderLag = 0;
    int count = 0;
    for (int column = 0; column < frame.length(); column++) {
      long here = known.column(column);
      long senderVersion = frame.version(column);
      if (areComparable(here, frame.sourceVersion()) && areComparable(senderVersion, known.own())) {
        receiverLag += (double) (frame.sourceVersion() - here);
        senderLag += (double) (known.own() - senderVersion);
        count++;
      }
    }
    if (count > 0) {
      into.addLag(isRemote, receiverLag / count, senderLag / count);
    }
  }

  private static boolean areComparable(long heard, long own) {
    return heard > Version.NONE && Version.incarnation(heard) == Version.incarnation(own);
  }
}
