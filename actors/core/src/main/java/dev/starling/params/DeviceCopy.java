package dev.starling.params;

import dev.starling.params.DeviceQueue.Operation;
import java.nio.ByteBuffer;
import java.util.BitSet;
import org.agrona.UnsafeApi;

/**
 * The copy of one vector on a {@link Device}, and its coherence with the JVM's memory. Writing a
 * block on one side outdates it on the other, which fetches it before its next access. The device's
 * lock guards this object.
 */
final class DeviceCopy {
  /** 256 KiB, so that a frame of a push fetches little more than its own values. */
  private static final int BLOCK = 1 << 16;

  /** Bounds the size of a request and of a reply. */
  private static final int MAX_BLOCKS_AT_ONCE = 16;

  private final Device device;
  private final DeviceQueue queue;
  private final long hostAddress;
  private final int length;

  /** The vector's number in the upper half; an offset in values is added to it. */
  private final long address;

  private final BitSet outdatedOnHost = new BitSet();
  private final BitSet outdatedOnDevice = new BitSet();
  private boolean hasLostValues;

  DeviceCopy(
      Device device,
      DeviceQueue queue,
      int number,
      long hostAddress,
      int length,
      boolean hasValues) {
    this.device = device;
    this.queue = queue;
    this.hostAddress = hostAddress;
    this.length = length;
    address = (long) number << Integer.SIZE;
    queue.begin(Operation.ALLOCATE, length).at(address);
    (hasValues ? outdatedOnDevice : outdatedOnHost).set(0, Math.ceilDiv(length, BLOCK));
  }

  Device device() {
    return device;
  }

  /** Makes a range current on the device, and returns its address there. */
  long onDevice(int offset, int count, boolean isWritten) {
    synchronized (device) {
      update(outdatedOnDevice, offset, count, true);
      if (isWritten && count > 0) {
        outdatedOnHost.set(offset / BLOCK, Math.ceilDiv(offset + count, BLOCK));
      }
      return address + offset;
    }
  }

  /** Makes a range current in the JVM's memory, and waits for the device if that is necessary. */
  void onHost(int offset, int count, boolean isWritten) {
    synchronized (device) {
      update(outdatedOnHost, offset, count, false);
      if (isWritten && count > 0) {
        outdatedOnDevice.set(offset / BLOCK, Math.ceilDiv(offset + count, BLOCK));
      }
    }
  }

  /** Returns whether the JVM has changed a range since the device has last seen it. */
  boolean isNewerOnHost(int offset, int count) {
    synchronized (device) {
      int first = outdatedOnDevice.nextSetBit(offset / BLOCK);
      return first >= 0 && first < Math.ceilDiv(offset + count, BLOCK);
    }
  }

  /** Makes all values current in the JVM's memory, and returns whether none is lost. */
  boolean fetchAll() {
    synchronized (device) {
      onHost(0, length, false);
      return !hasLostValues;
    }
  }

  private void update(BitSet outdated, int offset, int count, boolean isUpload) {
    int end = count == 0 ? 0 : Math.ceilDiv(offset + count, BLOCK);
    int first = outdated.nextSetBit(offset / BLOCK);
    for (; first >= 0 && first < end; first = outdated.nextSetBit(first)) {
      int last = Math.min(Math.min(end, first + MAX_BLOCKS_AT_ONCE), outdated.nextClearBit(first));
      int from = first * BLOCK;
      int values = Math.min(length - from, (last - first) * BLOCK);
      long onHost = hostAddress + (long) from * Float.BYTES;
      if (isUpload) {
        queue.begin(Operation.WRITE, values).at(address + from).payload(onHost, values);
      } else {
        fetch(from, values, onHost);
      }
      outdated.clear(first, last);
    }
  }

  private void fetch(int offset, int count, long onHost) {
    ByteBuffer values = queue.begin(Operation.READ, count).at(address + offset).flush().orNull();
    if (values != null) {
      DeviceQueue.copy(values, onHost);
      device.countRead(count);
    } else {
      hasLostValues = true;
      // All bits set are a NaN.
      UnsafeApi.setMemory(onHost, (long) count * Float.BYTES, (byte) -1);
    }
  }

  void free() {
    synchronized (device) {
      queue.begin(Operation.FREE, 0).at(address);
    }
  }
}
