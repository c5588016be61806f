package dev.starling.learning;

import dev.starling.params.ParameterVector;
import dev.starling.params.TensorSpans;
import dev.starling.version.VersionVector;

/** The state of a learner that a host reads to send its pushes and to decode those of its peers. */
public interface LearnerView {
  /** Returns the learner's index, which frames name as their source or target. */
  int id();

  LearnerState state();

  /** Returns θ, the model that is pushed. */
  ParameterVector parameters();

  /** Returns the tensors of θ, which the quantization keeps apart. */
  TensorSpans tensors();

  /** Returns the version vector of θ, as a live view. */
  VersionVector versions();

  /** Whether the frames of θ need no divergence check before they are sent. */
  boolean isKnownSane();

  /** Returns the sequence number of the last push started. */
  long pushSequence();

  /** Returns the integral term of the gossip-rate controller; 0 if there is none. */
  double capacityIntegral();
}
