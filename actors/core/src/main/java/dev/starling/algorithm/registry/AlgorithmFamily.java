package dev.starling.algorithm.registry;

import java.util.List;

/** Service provider through which {@link AlgorithmRegistry} finds another module's algorithms. */
public interface AlgorithmFamily {
  /** Returns the declarations, in the order in which they are listed. */
  List<AlgorithmSpec> algorithms();
}
