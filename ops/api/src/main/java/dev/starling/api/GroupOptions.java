package dev.starling.api;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.group.GroupSettings;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.group.MemberSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The group that a {@link GroupMember} joins, and how the member gossips. Immutable: each method
 * returns a changed copy, and throws an {@link IllegalArgumentException} for an invalid value.
 */
public final class GroupOptions {
  private final String group;
  private String bind = "127.0.0.1";
  private List<String> nodes = List.of();
  private int minMembers = 1;
  private Duration joinTimeout = Duration.ofSeconds(GroupSettings.DEFAULT_JOIN_SECONDS);
  private double pushesPerStep = MemberSettings.DEFAULT_PUSHES_PER_STEP;
  private double stalenessTarget = MemberSettings.DEFAULT_STALENESS_TARGET;
  private boolean isEqualWeight;
  private int bits = MemberSettings.AUTO_BITS;
  private long maxLead;
  private Transport transport = Transport.AUTO;
  private Optional<Integer> mtuBytes = Optional.empty();
  private Optional<TlsSettings> tls = Optional.empty();

  private GroupOptions(String group) {
    this.group = group;
  }

  /**
   * Returns the options for a group whose members are all on this machine.
   *
   * @param group name that all members share: up to 64 letters, digits, '.', - and _
   */
  public static GroupOptions of(String group) {
    return new GroupOptions(group).with(defaults -> {});
  }

  /**
   * Sets this machine's address as {@code HOST[:PORT]}. The member takes the first free one of 64
   * ports from PORT on, for TCP and UDP, and the TCP port 50 higher for models. The default is
   * 127.0.0.1:25600.
   */
  public GroupOptions bind(String address) {
    return with(copy -> copy.bind = address);
  }

  /**
   * Sets the machines on which to look for members, as {@code HOST[:PORT]}. The list may include
   * this machine, and PORT defaults to that of {@link #bind}.
   */
  public GroupOptions nodes(List<String> addresses) {
    return with(copy -> copy.nodes = List.copyOf(addresses));
  }

  /** Makes the join wait until the group has this many members; 1 by default. */
  public GroupOptions minMembers(int members) {
    return with(copy -> copy.minMembers = members);
  }

  /** Sets the longest wait for members and for their model; 5 minutes by default. */
  public GroupOptions joinTimeout(Duration timeout) {
    return with(copy -> copy.joinTimeout = timeout);
  }

  /**
   * Sets the steps of a peer that this member's model should lack on average; 2 by default. The
   * gossip rate follows from the target, as far as the link and a tenth of the time allow.
   */
  public GroupOptions stalenessTarget(double steps) {
    return with(copy -> copy.stalenessTarget = steps);
  }

  /**
   * Gives each member's data the same weight, whatever its speed, and corrects the drift on non-IID
   * data. All members must agree. By default every step counts the same.
   */
  public GroupOptions equalWeight(boolean isOn) {
    return with(copy -> copy.isEqualWeight = isOn);
  }

  /**
   * Limits the gossip rate, in models per step; 2 by default. The member begins at most half as
   * many exchanges, but answers every request.
   */
  public GroupOptions pushesPerStep(double rate) {
    return with(copy -> copy.pushesPerStep = rate);
  }

  /**
   * Fixes the bits per parameter in a group that spans machines at 8, 16 or 32. The default, 0,
   * means 8 for a model of more than 1,024 parameters.
   */
  public GroupOptions bits(int bitsPerParameter) {
    return with(copy -> copy.bits = bitsPerParameter);
  }

  /**
   * Sets a staleness bound: {@link GroupMember#beforeStep} waits while this member is that many
   * steps ahead of the slowest. With the default, 0, it never waits.
   */
  public GroupOptions maxLead(long steps) {
    return with(copy -> copy.maxLead = steps);
  }

  /** Sets the protocol for models to and from other machines; {@link Transport#AUTO} by default. */
  public GroupOptions transport(Transport protocol) {
    Objects.requireNonNull(protocol, "protocol");
    return with(copy -> copy.transport = protocol);
  }

  /**
   * Limits the payload of a packet to or from another machine, for a path that drops large packets.
   * By default the payload fits the MTU of the interface of {@link #bind}.
   *
   * @param bytes a multiple of 32 from 512 to 65,504
   */
  public GroupOptions mtu(int bytes) {
    return with(copy -> copy.mtuBytes = Optional.of(bytes));
  }

  /**
   * Admits only members with a certificate other than a submitter's. By default, members need the
   * same token, which they find as {@code starling token} does.
   *
   * @param key this member's private key, in PEM
   * @param certificate the certificate of that key, then any intermediates
   * @param authority the certificates of the trusted authorities
   */
  public GroupOptions tls(Path key, Path certificate, Path authority) {
    return with(copy -> copy.tls = Optional.of(new TlsSettings(key, certificate, authority)));
  }

  GroupSettings settings() {
    HostPort own = HostPort.parse(bind, GroupSettings.DEFAULT_PORT);
    return new GroupSettings(
        group,
        own,
        nodes.stream().map(node -> HostPort.parse(node, own.port())).toList(),
        joinTimeout,
        new MemberSettings(
            minMembers, stalenessTarget, pushesPerStep, bits, maxLead, isEqualWeight),
        transport.choice(),
        mtuBytes,
        tls,
        EmbeddedDriver.defaultParent());
  }

  private GroupOptions with(Consumer<GroupOptions> change) {
    GroupOptions copy = new GroupOptions(group);
    copy.bind = bind;
    copy.nodes = nodes;
    copy.minMembers = minMembers;
    copy.joinTimeout = joinTimeout;
    copy.pushesPerStep = pushesPerStep;
    copy.stalenessTarget = stalenessTarget;
    copy.isEqualWeight = isEqualWeight;
    copy.bits = bits;
    copy.maxLead = maxLead;
    copy.transport = transport;
    copy.mtuBytes = mtuBytes;
    copy.tls = tls;
    change.accept(copy);
    // The settings validate themselves.
    copy.settings();
    return copy;
  }
}
