package dev.starling.site;

import dev.starling.data.DataException;
import dev.starling.data.ShareableText;
import dev.starling.federation.SiteFault;
import dev.starling.policy.RefusedException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Turns exceptions into the texts that may leave a site. An exception's message may quote a cell,
 * so it goes into the site's log under a reference. Only its {@link ShareableText} and the
 * reference travel, after a line in the audit log. Thread-safe.
 */
final class SiteFaults {
  /** Says nothing about the rows, so it needs no line in the audit log. */
  static final SiteFault NO_AUDIT =
      new SiteFault(
          SiteFault.DISK, "the site cannot write its audit log, and releases nothing until it can");

  private final Site site;
  private final AtomicInteger count = new AtomicInteger();

  SiteFaults(Site site) {
    this.site = site;
  }

  /**
   * Records an exception, and returns what may be said of it. Never throws.
   *
   * @param runId as the caller sent it
   * @param who the party that will be told
   */
  SiteFault of(String runId, String who, Throwable thrown) {
    String id = runId.replaceAll("[^\\w.-]", "?").replaceFirst("(?<=^.{128}).+", "");
    try {
      if (thrown instanceof RefusedException refusal) {
        site.log().warn("run {}: {}", id, refusal.getMessage());
        site.audit().refused(id, who, refusal);
        return new SiteFault(SiteFault.REFUSED, refusal.getMessage());
      }
      SiteFault fault = logged(id, thrown);
      site.audit().record("error", id, Map.of("to", who, "text", fault.text()));
      return fault;
    } catch (UncheckedIOException unwritable) {
      site.log()
          .error("run {}: {}: {}", id, unwritable.getMessage(), unwritable.getCause().toString());
      return NO_AUDIT;
    }
  }

  private SiteFault logged(String runId, Throwable thrown) {
    String reference = runId + "#" + count.incrementAndGet();
    String kind = SiteFault.ERROR;
    String text = "an error occurred";
    if (thrown instanceof UnusableFileException unusable) {
      kind = unusable.kind;
      text = unusable.getMessage();
    } else if (thrown instanceof DataException) {
      kind = SiteFault.DATA;
    } else if (thrown instanceof UncheckedIOException) {
      kind = SiteFault.DISK;
      text = "the site cannot read or write its files";
    } else if (thrown instanceof OutOfMemoryError) {
      kind = SiteFault.MEMORY;
      text = "out of memory";
    }
    // A stack trace helps with a bug, and only buries the message about a bad cell.
    boolean isBug = kind.equals(SiteFault.ERROR);
    site.log()
        .atError()
        .setCause(isBug ? thrown : null)
        .log("error {}: {}", reference, isBug ? thrown.toString() : thrown.getMessage());
    return new SiteFault(
        kind,
        "%s (details: error %s in the log of node %s)"
            .formatted(ShareableText.of(thrown).orElse(text), reference, site.name()));
  }
}
