package dev.starling.learning.async;

import dev.starling.algorithm.async.AsyncAlgorithm;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.SourceMetadata;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Holds, by source, the metadata of models that an algorithm buffers for later mixing. Their
 * versions are merged only once the learner's model contains them. Used by one thread.
 */
final class BufferedMetadata {
  /**
   * Mixing weight of the source's rate-controller integral term, which is 0 unless learners push.
   */
  private static final double INTEGRAL_WEIGHT = 0.5;

  private final AsyncAlgorithm algorithm;
  private final MixedModel model;
  private final Int2ObjectHashMap<SourceMetadata> kept = new Int2ObjectHashMap<>();

  BufferedMetadata(AsyncAlgorithm algorithm, MixedModel model) {
    this.algorithm = algorithm;
    this.model = model;
  }

  /** Records that the algorithm accepted {@code peerMessage}, replacing its source's entry. */
  void onTaken(IncomingMessage peerMessage, LearnerEffects effects) {
    forgetDropped();
    if (algorithm.keepsForLater()) {
      kept.put(peerMessage.source(), peerMessage.handOverMetadata());
      learnOfMixed(effects);
    } else {
      model.learn(peerMessage.metadata(), INTEGRAL_WEIGHT, false, effects);
    }
  }

  /**
   * Merges the metadata of models that the algorithm has mixed, and discards that of dropped ones.
   */
  void settle(LearnerEffects effects) {
    forgetDropped();
    learnOfMixed(effects);
  }

  void save(StateWriter out) {
    out.putInt(kept.size());
    kept.values().forEach(metadata -> metadata.save(out));
  }

  void restore(StateReader in) {
    for (int left = in.getInt(); left > 0; left--) {
      SourceMetadata metadata = new SourceMetadata();
      metadata.restore(in);
      kept.put(metadata.source(), metadata);
    }
  }

  private void learnOfMixed(LearnerEffects effects) {
    for (int source = algorithm.nextMixed(); source >= 0; source = algorithm.nextMixed()) {
      SourceMetadata metadata = kept.remove(source);
      if (metadata != null) {
        model.learn(metadata, 0, false, effects);
      }
    }
  }

  private void forgetDropped() {
    for (int source = algorithm.nextDropped(); source >= 0; source = algorithm.nextDropped()) {
      kept.remove(source);
    }
  }
}
