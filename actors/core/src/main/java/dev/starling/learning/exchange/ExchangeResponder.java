package dev.starling.learning.exchange;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.version.VersionVector;
import java.util.ArrayList;
import java.util.List;

/**
 * The responder's role in a {@link MachineExchange}. A request waits in a slot until the link takes
 * its reply, and only then is the move computed and applied. A request that is never answered
 * therefore changes neither model. Used by one thread.
 */
final class ExchangeResponder implements AutoCloseable {
  /** Requests in progress; a further one evicts the one that has been silent longest. */
  private static final int MAX_SLOTS = 8;

  /** The weight of the initiator's model. */
  private static final float WEIGHT = 0.5f;

  private final ExchangeContext context;
  private final ExchangeInitiator initiator;
  private final List<Slot> slots = new ArrayList<>();
  private boolean isBlocked;

  ExchangeResponder(ExchangeContext context, ExchangeInitiator initiator) {
    this.context = context;
    this.initiator = initiator;
  }

  /** Returns whether the link refused a frame in the last {@link #poll}. */
  boolean isBlocked() {
    return isBlocked;
  }

  /**
   * Returns the request to which {@code frame} belongs; null if it has no slot. A newer request
   * takes the place of its source's previous one, whose values are outdated.
   */
  IncomingSlices requestOf(FrameView frame) {
    Slot slot = slotOf(frame.source());
    if (slot == null && frame.carriesVersions() && frame.offset() == 0) {
      slot = vacantSlot();
    }
    if (slot != null && slot.request.isNew(frame)) {
      if (slot.isOpen) {
        context.count(LearnerCounter.PUSHES_PARTIAL);
      }
      slot.isOpen = true;
      initiator.onRequest(frame.pushSequence());
      slot.reply.open(frame.source(), frame.pushSequence(), 0, context.model.versions().own());
    }
    return slot == null ? null : slot.request;
  }

  /** Returns whether a request's next {@code count} values fit beside those not yet answered. */
  boolean hasRoom(IncomingSlices request, int count) {
    Slot slot = slotOf(request.peer);
    return request.done - slot.reply.done + count <= slot.values.length();
  }

  /** Drops a peer's request. */
  void forget(int peer) {
    Slot slot = slotOf(peer);
    if (slot != null) {
      slots.remove(slot);
      slot.values.close();
    }
  }

  /** Stores the slice that has been decoded for {@code frame}. */
  void onSlice(IncomingSlices request, FrameView frame, int count) {
    Slot slot = slotOf(request.peer);
    int index = slot.indexOf(request);
    int first = Math.min(count, slot.values.length() - index);
    slot.values.copyFrom(index, context.view(context.values, 0, first));
    if (first < count) {
      slot.values.copyFrom(0, context.view(context.values, first, count - first));
    }
    slot.reply.start = request.start;
    slot.moveRate = frame.capacityIntegral();
    request.done += count;
  }

  /** Answers as much as the link takes, and returns the number of frames. */
  int poll() {
    isBlocked = false;
    if (!context.model.canExchange() && !context.model.needsModel()) {
      return 0;
    }
    int frames = 0;
    for (int i = 0; i < slots.size(); i++) {
      Slot slot = slots.get(i);
      while (slot.isOpen && slot.unanswered() > 0 && isReadable(slot) && sendNext(slot)) {
        frames++;
      }
      if (slot.isOpen && slot.unanswered() > 0) {
        context.prefetch(slot.reply, slot.unanswered());
      }
    }
    return frames;
  }

  @Override
  public void close() {
    slots.forEach(slot -> slot.values.close());
    slots.clear();
  }

  private boolean isReadable(Slot slot) {
    return context.isReadable(slot.reply, nextSlice(slot));
  }

  private int nextSlice(Slot slot) {
    return Math.min(slot.unanswered(), context.sliceValues());
  }

  private boolean sendNext(Slot slot) {
    int maxBytes = context.host.maxPayloadBytes(slot.reply.peer);
    if (maxBytes == ExchangeHost.NOT_CONNECTED) {
      context.count(LearnerCounter.PUSHES_PARTIAL);
      slot.isOpen = false;
      return false;
    }
    boolean isSent = maxBytes != ExchangeHost.FULL && sendFrame(slot, maxBytes);
    isBlocked |= slot.isOpen && !isSent;
    return isSent;
  }

  private boolean sendFrame(Slot slot, int maxBytes) {
    OutgoingSlices reply = slot.reply;
    VersionVector own = context.model.versions();
    if (!reply.hasSentVersions()) {
      return context.sendVersions(reply, FrameKind.REPLY_VERSIONS, nextSlice(slot), maxBytes);
    }
    int offset = reply.nextOffset();
    int index = slot.indexOf(reply);
    int stored = Math.min(slot.unanswered(), slot.values.length() - index);
    int count = context.plan(reply, stored, maxBytes, context.moveBits);
    if (context.model.needsModel()) {
      return acknowledge(slot, offset, count);
    }
    // Two machines that exchange the same slice with each other would otherwise swap their values.
    float weight = initiator.awaitsMoveOf(offset + count / 2) ? WEIGHT / 2 : WEIGHT;
    ParameterVector move = context.values;
    Kernels.clear(move, 0, count);
    Kernels.axpy(weight, context.view(slot.values, index, count), move, 0);
    Kernels.axpy(
        -weight, context.view(context.machineModel(offset, count), offset, count), move, 0);
    if (!context.model.guard().isSane(offset, context.view(move, 0, count))) {
      context.count(LearnerCounter.PUSHES_PARTIAL);
      slot.isOpen = false;
      return false;
    }
    // Both machines must correct their drift by the same amount.
    double moveRate = Math.min(slot.moveRate, context.moveRate());
    ParameterView words = context.encode(move, 0, count, context.moveBits);
    ExchangeFrame frame = reply.aim(context.frame, own, moveRate);
    if (!context.host.send(frame.carry(FrameKind.REPLY_MOVE, offset, words))) {
      return false;
    }
    context.decode(words, null, 0);
    context.applyMove(slot.request, offset, count, 1, moveRate);
    reply.done += count;
    if (reply.isComplete()) {
      slot.isOpen = false;
      context.onSent(reply.peer);
      context.complete(slot.request);
    }
    return true;
  }

  /**
   * Answers with a move of zero for a learner that needs a model, because the initiator's {@link
   * RequestWindow} holds back the rest of an unanswered request. Hands the complete request to that
   * learner as an ordinary push.
   */
  private boolean acknowledge(Slot slot, int offset, int count) {
    Kernels.clear(context.values, 0, count);
    ExchangeFrame frame = slot.reply.aim(context.frame, context.model.versions(), slot.moveRate);
    frame.carry(
        FrameKind.REPLY_MOVE, offset, context.encode(context.values, 0, count, context.moveBits));
    if (!context.host.send(frame)) {
      return false;
    }
    slot.reply.done += count;
    if (slot.reply.isComplete()) {
      slot.isOpen = false;
      context.onSent(slot.reply.peer);
      long[] versions = slot.request.metadata.versions();
      ParameterView model = context.view(slot.values, 0, context.parameters);
      frame = context.aim(slot.request, 0);
      context.host.deliverToOwn(frame.carry(FrameKind.PUSH_VERSIONS, versions, 0, versions.length));
      context.host.deliverToOwn(frame.carry(FrameKind.PUSH_PARAMETERS, 0, model));
    }
    return true;
  }

  private Slot slotOf(int source) {
    for (int i = 0; i < slots.size(); i++) {
      if (slots.get(i).request.isFrom(source)) {
        return slots.get(i);
      }
    }
    return null;
  }

  /** Returns an idle slot, or a new one, or the one that has been silent longest. */
  private Slot vacantSlot() {
    Slot oldest = null;
    for (int i = 0; i < slots.size(); i++) {
      Slot slot = slots.get(i);
      if (!slot.isOpen) {
        return slot;
      }
      oldest = oldest == null || slot.request.heardNs < oldest.request.heardNs ? slot : oldest;
    }
    if (slots.size() == MAX_SLOTS) {
      context.count(LearnerCounter.SLOTS_EVICTED);
      return oldest;
    }
    slots.add(
        new Slot(context.parameters, context.model.maxWindow(), context.model.versions().count()));
    return slots.getLast();
  }

  /** One request and its reply. */
  private static final class Slot {
    final IncomingSlices request;
    final OutgoingSlices reply;

    /** The initiator's model as far as it has arrived, or else a ring of its unanswered values. */
    final ParameterVector values;

    double moveRate;
    boolean isOpen;

    Slot(int parameters, int window, int columns) {
      request = new IncomingSlices(parameters);
      reply = new OutgoingSlices(parameters, columns);
      values = ParameterVector.allocate(window);
    }

    int unanswered() {
      return request.done - reply.done;
    }

    /** Returns where the next value of the request or the reply lies in {@link #values}. */
    int indexOf(SlicedMessage message) {
      boolean isWhole = values.length() == message.parameters;
      return isWhole ? message.nextOffset() : message.done % values.length();
    }
  }
}
