package dev.starling.cluster.membership;

/** What a part of a cluster does when it cannot reach the rest and cannot know whether it lives. */
public enum OnSplit {
  /** The part with more nodes goes on, of two equal ones that with the lowest address. */
  STOP(KeepMajorityDowning.class.getName()),
  /** Every part goes on alone. */
  CONTINUE(DownUnreachableNodes.class.getName());

  private final String provider;

  OnSplit(String provider) {
    this.provider = provider;
  }

  public String provider() {
    return provider;
  }
}
