package dev.starling.cluster.membership;

/** The policy for a network partition, in which one side cannot know whether the other is alive. */
public enum OnSplit {
  /** Only the majority continues; on a tie, the side with the lowest address. */
  STOP(KeepMajorityDowning.class.getName()),
  /** Every side continues alone. */
  CONTINUE(DownUnreachableNodes.class.getName());

  private final String provider;

  OnSplit(String provider) {
    this.provider = provider;
  }

  public String provider() {
    return provider;
  }
}
