package dev.starling.federation;

import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * The counters of one site in one run, across its restarts. After a crash they lack what the site
 * did since it last saved its state.
 *
 * @param elapsedNs the run's clock, which stands still while the site waits for others
 * @param updates the site's position in the run, including updates that it skipped after an absence
 * @param steps mini-batches that the site has trained on
 * @param bytesSent bytes of the pushes, before compression, and without TLS and TCP
 * @param bits per parameter of the latest push; 0 before the first
 * @param waitedNs time in which the site took no steps because too few sites could exchange models
 * @param meanUpdates the progress toward a limit that all sites share; 0 in any other run
 */
@RecordBuilder
public record SiteProgress(
    long elapsedNs,
    long updates,
    long steps,
    long pushesSent,
    long pushesMixed,
    long bytesSent,
    int bits,
    long waitedNs,
    @AddedKey long meanUpdates)
    implements SiteProgressBuilder.With {
  public static final SiteProgress NONE = new SiteProgress(0, 0, 0, 0, 0, 0, 0, 0, 0);
}
