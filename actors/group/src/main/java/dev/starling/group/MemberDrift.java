package dev.starling.group;

import dev.starling.algorithm.DriftCorrection;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.ModelMirror;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.message.FrameView;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import java.util.Arrays;

/**
 * Applies a {@link DriftCorrection} to a trainer in another process. The correction of each step
 * reaches the trainer as a move, so a client needs no code for it. If the inbox or the processor
 * cannot take a whole model per step, each chunk receives the sum of several steps. Used by one
 * thread.
 */
final class MemberDrift implements AutoCloseable {
  private static final int CHUNK = 1 << 16;

  private final SharedModel shared;
  private final ModelMirror mirror;
  private final int length;
  private final DriftCorrection correction;
  private final ParameterVector move;
  private final ParameterView view = new ParameterView();

  /** By chunk: the value of {@link #rateSum} up to which the chunk has been corrected. */
  private final double[] corrected;

  private double highestRate;

  /** γ, as a share of the highest learning rate so far, because a schedule may begin near 0. */
  private double rate = 1;

  /** The sum of γ over all steps. */
  private double rateSum;

  private int next;

  MemberDrift(SharedModel shared, ModelMirror mirror) {
    this.shared = shared;
    this.mirror = mirror;
    length = shared.shape().mixedLength();
    correction = new DriftCorrection(length, new int[0], 1);
    move = ParameterVector.allocate(Math.min(CHUNK, length));
    corrected = new double[(length - 1) / CHUNK + 1];
  }

  void onSteps(long steps) {
    double reported = shared.getDouble(HeaderWord.LEARNING_RATE);
    if (reported > 0 && Double.isFinite(reported)) {
      highestRate = Math.max(highestRate, reported);
      rate = reported / highestRate;
    }
    rateSum += rate * (double) steps;
  }

  /**
   * Learns from a move of an exchange.
   *
   * @param offset where the move begins in θ
   * @param factor by which the member's weight has scaled the move
   */
  void onMove(int offset, FrameView frame, float factor) {
    correction.onMove(offset, frame.parameters(), 1 / factor, frame.capacityIntegral(), rate);
  }

  /** Posts the corrections that are due, and leaves {@code reserve} values of the inbox free. */
  void post(int reserve) {
    while (corrected[next] < rateSum && mirror.room() - reserve >= move.length()) {
      int count = Math.min(CHUNK, length - next * CHUNK);
      if (correction.copyTo(next * CHUNK, count, rateSum - corrected[next], move)) {
        mirror.add(next * CHUNK, view.wrap(move, 0, count));
      }
      corrected[next] = rateSum;
      next = (next + 1) % corrected.length;
    }
  }

  /** Forgets the correction, whose sum over the members is no longer 0. */
  void reset() {
    correction.reset();
    Arrays.fill(corrected, rateSum);
  }

  @Override
  public void close() {
    correction.close();
    move.close();
  }
}
