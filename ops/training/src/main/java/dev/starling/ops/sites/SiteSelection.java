package dev.starling.ops.sites;

import dev.starling.federation.SiteRequest;
import java.util.List;

/**
 * The user's choice of sites.
 *
 * @param names the only sites that are asked; empty for all
 * @param minSites how many must consent; 0 if every site that is asked must
 * @param waitSeconds how long to wait for sites that are away, or whose owners have not approved
 */
public record SiteSelection(List<String> names, int minSites, int waitSeconds) {

  public SiteSelection {
    names = names.stream().map(String::strip).distinct().sorted().toList();
    if (minSites < 0 || (!names.isEmpty() && minSites > names.size())) {
      throw new IllegalArgumentException(
          "--min-sites is %d, but --only-sites names %d sites".formatted(minSites, names.size()));
    }
    if (waitSeconds < SiteRequest.MIN_WAIT_SECONDS || waitSeconds > SiteRequest.MAX_WAIT_SECONDS) {
      throw new IllegalArgumentException(
          "--wait must be %d to %d seconds, was %d"
              .formatted(SiteRequest.MIN_WAIT_SECONDS, SiteRequest.MAX_WAIT_SECONDS, waitSeconds));
    }
  }

  boolean includes(String site) {
    return names.isEmpty() || names.contains(site);
  }
}
