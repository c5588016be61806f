package dev.starling.cluster.aeron;

/**
 * The flow-control windows of a UDP stream. They are sized in packets, because status messages and
 * driver cycles occur per number of packets rather than bytes, but are never smaller than a 1
 * Gbit/s link needs with small packets. Larger windows would only queue data before a saturated
 * link or in the receiver's buffer. Pushes should wait at the learner instead, which then sends
 * fewer and fresher ones and knows the delay.
 *
 * @param receiverBytes bytes that one sender may have in flight to a receiver
 * @param unsentBytes bytes that a stream may hold written but not yet sent
 */
record UdpWindows(int receiverBytes, int unsentBytes) {
  /** The bandwidth-delay product of 1 Gbit/s at a round-trip time of 1 ms. */
  private static final int LEAST_RECEIVER_BYTES = 128 * 1024;

  private static final int LEAST_UNSENT_BYTES = LEAST_RECEIVER_BYTES / 2;
  private static final int RECEIVER_PACKETS = 32;
  private static final int UNSENT_PACKETS = RECEIVER_PACKETS / 2;

  /**
   * Computes the windows of a driver.
   *
   * @param mtuBytes size of a packet
   * @param socketBytes socket buffer size that the system allows; caps the receiver window, which
   *     must fit in the buffer
   * @param termBytes term length; each window is capped at half of it
   */
  static UdpWindows of(int mtuBytes, int socketBytes, int termBytes) {
    int most = Math.min(socketBytes, termBytes / 2);
    return new UdpWindows(
        Math.min(most, Math.max(LEAST_RECEIVER_BYTES, RECEIVER_PACKETS * mtuBytes)),
        Math.min(termBytes / 2, Math.max(LEAST_UNSENT_BYTES, UNSENT_PACKETS * mtuBytes)));
  }

  /** Returns the bytes in flight to the receiver when the stream is back-pressured. */
  int bytesUnderWay() {
    return receiverBytes + unsentBytes;
  }
}
