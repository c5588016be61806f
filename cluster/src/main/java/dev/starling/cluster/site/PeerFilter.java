package dev.starling.cluster.site;

import dev.starling.policy.RefusedException;
import dev.starling.policy.SitePolicy;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the {@code peers} of a site's policy to its links, and remembers whom it has refused, so
 * that a submitter can name that site. Thread-safe.
 *
 * <p>A site refuses a link with an excluded site in either direction, and dials no address that
 * such a site names. The refused site logs why, and keeps trying. If all others exclude it, a run
 * goes on without it and names it, unless {@code --only-sites} asks for it. A site whose own {@code
 * peers} exclude all others has no link, so a run neither asks nor names it.
 */
final class PeerFilter {
  private static final Logger LOG = LoggerFactory.getLogger(PeerFilter.class);

  /** A refused site that still runs tries again several times within this time. */
  private static final long MEMORY_NS = TimeUnit.MINUTES.toNanos(1);

  private final String ownName;
  private final SitePolicy policy;
  private final NanoClock clock;
  private final Map<String, Long> refusedNs = new TreeMap<>();

  PeerFilter(String ownName, SitePolicy policy, NanoClock clock) {
    this.ownName = ownName;
    this.policy = policy;
    this.clock = clock;
  }

  /** Returns whether the site may have a link with another, and records a refusal. */
  synchronized boolean admits(String site) {
    // A site may reach itself under another address of its --join list.
    if (policy.allowsPeer(site) || site.equals(ownName)) {
      return true;
    }
    boolean isNew = !refused().contains(site);
    if (!isNew || refusedNs.size() < SiteLinks.MAX_SITES) {
      refusedNs.put(site, clock.nanoTime());
      if (isNew) {
        LOG.info(
            "refused a link with site {}, which is not among the peers in site.conf",
            RefusedException.quote(site));
      }
    }
    return false;
  }

  /** Returns the sites that were refused lately, in alphabetical order. */
  synchronized List<String> refused() {
    long nowNs = clock.nanoTime();
    refusedNs.values().removeIf(ns -> nowNs - ns > MEMORY_NS);
    return List.copyOf(refusedNs.keySet());
  }
}
