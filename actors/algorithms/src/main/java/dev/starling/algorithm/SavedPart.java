package dev.starling.algorithm;

/** State that is saved, restored and freed with its algorithm. */
public interface SavedPart extends AutoCloseable {
  void checkpoint(StateFields state);

  @Override
  default void close() {}
}
