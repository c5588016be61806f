package dev.starling.sim;

import dev.starling.gossiprate.NodeChoice;
import dev.starling.learning.Learner;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.PeerMessage;

/**
 * The header and frame structure of a push or other message. A message has a head with a value,
 * then versions, then parameters; each part is optional. Reused; used by one thread.
 */
final class SentMessage {
  int source;
  int target;
  long sequence;
  long sourceVersion;
  double capacityIntegral;

  /** Null for no head. */
  FrameKind headKind;

  long value;

  /** Null for no versions. */
  FrameKind versionsKind;

  FrameKind parametersKind;
  int firstParameter;
  int endParameter;

  /** The choice of the sender's controller for a push to another machine; otherwise null. */
  NodeChoice choice;

  /** Describes the push that {@code learner} has just requested. */
  SentMessage push(Learner learner, int to) {
    source = learner.id();
    target = to;
    sequence = learner.pushSequence();
    sourceVersion = learner.versions().own();
    capacityIntegral = learner.capacityIntegral();
    headKind = null;
    choice = null;
    versionsKind = FrameKind.PUSH_VERSIONS;
    parametersKind = FrameKind.PUSH_PARAMETERS;
    firstParameter = 0;
    endParameter = learner.parameters().length();
    return this;
  }

  /** Describes the message that {@code learner} has just requested. */
  SentMessage message(Learner learner, PeerMessage message) {
    source = learner.id();
    target = message.target();
    sequence = message.sequence();
    sourceVersion = message.sourceVersion();
    capacityIntegral = message.capacityIntegral();
    headKind = message.headKind();
    choice = null;
    value = message.value();
    versionsKind = message.versions() == null ? null : message.versionsKind();
    parametersKind = message.parametersKind();
    firstParameter = message.firstParameter();
    endParameter = message.endParameter();
    return this;
  }

  SentMessage copy(SentMessage other) {
    source = other.source;
    target = other.target;
    sequence = other.sequence;
    sourceVersion = other.sourceVersion;
    capacityIntegral = other.capacityIntegral;
    headKind = other.headKind;
    choice = other.choice;
    value = other.value;
    versionsKind = other.versionsKind;
    parametersKind = other.parametersKind;
    firstParameter = other.firstParameter;
    endParameter = other.endParameter;
    return this;
  }
}
