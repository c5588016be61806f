package dev.starling.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Waits for work that was started in the background. */
public final class Futures {
  private Futures() {}

  /** Returns the result, or throws the work's own exception, as a direct call would. */
  public static <T> T join(CompletableFuture<T> work) {
    try {
      return work.join();
    } catch (CompletionException failed) {
      if (failed.getCause() instanceof Error error) {
        throw error;
      }
      throw failed.getCause() instanceof RuntimeException known ? known : failed;
    }
  }
}
