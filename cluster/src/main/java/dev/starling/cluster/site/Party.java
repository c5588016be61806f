package dev.starling.cluster.site;

import dev.starling.site.LinkMessage;
import dev.starling.site.SiteCodec;

/**
 * A site or a command, as it presents itself on a connection.
 *
 * @param version the Starling version, which others only quote
 * @param cluster the name that all sites of a federation share
 * @param name a site's name; empty for a command
 * @param address at which a site accepts connections; empty for a command
 */
public record Party(
    Credentials credentials, String version, String cluster, String name, String address) {
  /** Returns the party of a command, which accepts no connections. */
  public static Party ofCommand(Credentials credentials, String version, String cluster) {
    return new Party(credentials, version, cluster, "", "");
  }

  LinkMessage.Hello hello() {
    return new LinkMessage.Hello(SiteCodec.PROTOCOL, version, cluster, name, address);
  }
}
