package dev.starling.cluster.aeron;

import io.aeron.Subscription;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;

/**
 * A subscription that carries frames for any lane of a node, and that the lanes pass among them
 * like a token. When its owner meets a frame for another lane, it leaves the frame in the log and
 * makes that lane the owner. Each frame is thus read in place by its own lane, and a delegate can
 * change lanes without a new stream or a lost frame.
 *
 * <p>A change of owner takes up to one mini-batch, so this suits traffic that mostly goes to one
 * lane. Any lane may poll.
 */
final class NodeInbox implements ControlledFragmentHandler {
  private final Subscription subscription;
  private final int lanes;

  /** Only the owner writes this field, which also publishes the subscription's state. */
  private volatile int owner;

  private volatile boolean isRecalled;
  private int nextOwner;
  private FragmentHandler handler;

  NodeInbox(Subscription subscription, int lanes) {
    this.subscription = subscription;
    this.lanes = lanes;
  }

  /**
   * Returns the number of fragments that {@code lane} has received. Must be called on that lane.
   */
  int poll(int lane, FragmentHandler laneHandler, int maxFragments) {
    if (owner != lane) {
      return 0;
    }
    if (isRecalled) {
      isRecalled = false;
      nextOwner = 0;
    }
    // A store in every poll would take the cache line from all other lanes.
    if (!laneHandler.equals(handler)) {
      handler = laneHandler;
    }
    int fragments = subscription.controlledPoll(this, maxFragments);
    if (nextOwner != lane) {
      owner = nextOwner;
    }
    return fragments;
  }

  /** Makes the owner pass the subscription to lane 0, the only lane that never sleeps. */
  void recall() {
    isRecalled = true;
  }

  @Override
  public Action onFragment(DirectBuffer buffer, int offset, int length, Header header) {
    long target = header.reservedValue();
    if (target != owner && target >= 0 && target < lanes) {
      nextOwner = (int) target;
      return Action.ABORT;
    }
    handler.onFragment(buffer, offset, length, header);
    return Action.CONTINUE;
  }
}
