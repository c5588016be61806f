package dev.starling.site;

import dev.starling.policy.AuditLog;
import dev.starling.policy.SitePolicy;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.function.LongSupplier;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;

/**
 * A site's identity, its policy, and the ports through which it reaches the world.
 *
 * @param version the Starling version, for {@code model.json}
 * @param nanos monotonic time
 * @param epoch wall-clock time, for records
 * @param seeds unpredictable to any other party; thread-safe
 */
@RecordBuilder
public record Site(
    String name,
    String version,
    SitePolicy policy,
    SiteDisk disk,
    SiteNetwork network,
    SiteWorker worker,
    TicketVerifier tickets,
    SiteSignatures signatures,
    NanoClock nanos,
    EpochClock epoch,
    LongSupplier seeds,
    Logger log) {
  AuditLog audit() {
    return disk.audit();
  }
}
