package dev.starling.cluster.aeron.tcp;

import java.io.IOException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;

/**
 * Polls all TCP sockets of a media driver with one system call, and gives each endpoint a turn for
 * its queues and timeouts. Used by the driver's thread.
 */
final class TcpPoller implements AutoCloseable {
  /** The owner of a socket. */
  interface Handler {
    /** Accepts, connects or reads, and returns the bytes of the completed packets. */
    int onReady();
  }

  private final Selector selector;
  private final NanoClock clock;
  private final List<LongConsumer> tasks = new ArrayList<>();
  private final Consumer<SelectionKey> dispatcher = this::dispatch;
  private int bytesRead;

  TcpPoller(NanoClock clock) throws IOException {
    this.clock = clock;
    selector = Selector.open();
  }

  NanoClock clock() {
    return clock;
  }

  /** Registers a non-blocking socket, or hands a registered one to another owner. */
  SelectionKey register(SelectableChannel socket, int operations, Handler owner)
      throws IOException {
    return socket.register(selector, operations, owner);
  }

  /** Calls {@code task} with the time in each poll, until it is removed. */
  void add(LongConsumer task) {
    tasks.add(task);
  }

  void remove(LongConsumer task) {
    tasks.remove(task);
  }

  /** Returns the bytes of the completed packets. */
  int poll() throws IOException {
    bytesRead = 0;
    // Before the timeouts, so that a pause of this process does not look like a silent peer.
    selector.selectNow(dispatcher);
    long nowNs = clock.nanoTime();
    for (int i = 0; i < tasks.size(); i++) {
      tasks.get(i).accept(nowNs);
    }
    return bytesRead;
  }

  private void dispatch(SelectionKey key) {
    if (key.isValid()) {
      bytesRead += ((Handler) key.attachment()).onReady();
    }
  }

  /** Frees the ports of closed sockets now; Java closes a registered socket in the next poll. */
  void releaseClosedSockets() {
    CloseHelper.quietClose(() -> selector.selectNow(key -> {}));
  }

  @Override
  public void close() {
    CloseHelper.quietClose(selector);
  }
}
