package dev.starling.sim;

import dev.starling.run.NodeControl;

/**
 * The costs of the transport between simulated machines. Neither transport is limited by a window
 * per round trip, although a real UDP stream is.
 */
public enum MachineTransport {
  /**
   * Frames of 8 to 64 KB. At an MTU of 1,500, 1,448 bytes take 1,514 on the link. Large frames save
   * most system calls, so about half of the remaining CPU time is for quantization.
   */
  TCP(64 * 1024 - 128, 0.01, 1.05, 32 * 1024, 15_000_000, 0.3),

  /** One frame per packet. The unsent bytes stand for Aeron's windows. */
  UDP(1320, NodeControl.HEADER_SHARE, 1.03, 256 * 1024, 0, 1);

  /** The largest payload of a frame. */
  final int maxPayloadBytes;

  /** The share that the headers of a frame and of Aeron add to a push. */
  final double headerShare;

  /** Bytes on the link per byte of a frame, with the headers of Ethernet, IP and the transport. */
  final double wireOverhead;

  /**
   * This many bytes, or those of {@link #unsentNs} if more, may wait before senders are blocked.
   */
  final double unsentBytes;

  final long unsentNs;

  /** CPU time per byte, relative to UDP. */
  final double cpuShare;

  MachineTransport(
      int maxPayloadBytes,
      double headerShare,
      double wireOverhead,
      double unsentBytes,
      long unsentNs,
      double cpuShare) {
    this.maxPayloadBytes = maxPayloadBytes;
    this.headerShare = headerShare;
    this.wireOverhead = wireOverhead;
    this.unsentBytes = unsentBytes;
    this.unsentNs = unsentNs;
    this.cpuShare = cpuShare;
  }
}
