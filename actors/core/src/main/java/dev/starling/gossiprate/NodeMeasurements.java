package dev.starling.gossiprate;

/**
 * A node's measurements over one period of its {@link NodeController}. Each worker thread fills an
 * instance of its own, and the node adds them up. Recording allocates nothing. Not thread-safe.
 */
public final class NodeMeasurements {
  /** The lag of received pushes from this machine. */
  private final Lag local = new Lag();

  /** The lag of received pushes from other machines. */
  private final Lag remote = new Lag();

  private long updates;
  private long stepNs;
  private long gossipNs;
  private long models;
  private long blockedNs;
  private long threadNs;
  private long linkBytes;
  private long encodedValues;
  private long encodingNs;
  private long exchanges;
  private long exchangeNs;
  private long transferNs;

  private long demands;
  private double excessSum;
  private int updateLength;
  private double linkRate = Double.POSITIVE_INFINITY;

  /**
   * Records a thread's work.
   *
   * @param updates configured updates that its learners made
   * @param stepNs time spent on mini-batches
   * @param gossipNs time spent on sending, mixing and quantizing
   * @param elapsedNs all time, including idle time
   */
  public void addWork(long updates, long stepNs, long gossipNs, long elapsedNs) {
    this.updates += updates;
    this.stepNs += stepNs;
    this.gossipNs += gossipNs;
    threadNs += elapsedNs;
  }

  /** Records models that learners have sent or mixed. */
  public void addModels(long count) {
    models += count;
  }

  /** Records bytes handed to the link. */
  public void addLinkBytes(long bytes) {
    linkBytes += bytes;
  }

  /** Records that quantizing {@code values} parameters for the link took {@code ns}. */
  public void addEncoded(long values, long ns) {
    encodedValues += values;
    encodingNs += ns;
  }

  /** Records time in which a thread had a push waiting for the link. */
  public void addBlocked(long ns) {
    blockedNs += ns;
  }

  /**
   * Records a paired exchange that this node started and that was answered completely.
   *
   * @param modelNs the time in which the link carries one model, without latency
   */
  public void addExchange(long durationNs, long modelNs) {
    exchanges++;
    exchangeNs += durationNs;
    transferNs += modelNs;
  }

  /** Records another node's {@link NodeDemand#encode() encoded} demand. */
  public void addDemand(long encoded) {
    demands++;
    excessSum += NodeDemand.excessOf(encoded);
    updateLength = Math.max(updateLength, NodeDemand.updateLengthOf(encoded));
    linkRate = Math.min(linkRate, NodeDemand.linkRateOf(encoded));
  }

  /**
   * Records how far sender and receiver of a push lag behind each other, in configured updates.
   * With a staleness S, an update rate r and a push that takes d, the expectations are S − r·d and
   * S + r·d. Their mean thus gives S and their difference d without synchronized clocks, as in NTP.
   *
   * @param receiverLag the sender's own count in the push, minus what the receiver knew of it
   * @param senderLag the receiver's own count, minus what the push knows of it
   */
  public void addLag(boolean isRemote, double receiverLag, double senderLag) {
    Lag lag = isRemote ? remote : local;
    lag.count++;
    lag.receiverSum += receiverLag;
    lag.senderSum += senderLag;
  }

  /** Adds everything to {@code total}, and clears this instance. */
  public void drainTo(NodeMeasurements total) {
    total.addWork(updates, stepNs, gossipNs, threadNs);
    total.models += models;
    total.blockedNs += blockedNs;
    total.linkBytes += linkBytes;
    total.addEncoded(encodedValues, encodingNs);
    total.exchanges += exchanges;
    total.exchangeNs += exchangeNs;
    total.transferNs += transferNs;
    total.demands += demands;
    total.excessSum += excessSum;
    total.updateLength = Math.max(total.updateLength, updateLength);
    total.linkRate = Math.min(total.linkRate, linkRate);
    total.local.add(local);
    total.remote.add(remote);
    clear();
  }

  public Lag local() {
    return local;
  }

  public Lag remote() {
    return remote;
  }

  public long updates() {
    return updates;
  }

  public long stepNs() {
    return stepNs;
  }

  public long gossipNs() {
    return gossipNs;
  }

  public long models() {
    return models;
  }

  public long blockedNs() {
    return blockedNs;
  }

  public long threadNs() {
    return threadNs;
  }

  public long linkBytes() {
    return linkBytes;
  }

  public long encodedValues() {
    return encodedValues;
  }

  public long encodingNs() {
    return encodingNs;
  }

  public long exchanges() {
    return exchanges;
  }

  public long exchangeNs() {
    return exchangeNs;
  }

  public long transferNs() {
    return transferNs;
  }

  public long demands() {
    return demands;
  }

  public double excessSum() {
    return excessSum;
  }

  public int updateLength() {
    return updateLength;
  }

  public double linkRate() {
    return linkRate;
  }

  public void clear() {
    updates = 0;
    stepNs = 0;
    gossipNs = 0;
    models = 0;
    blockedNs = 0;
    threadNs = 0;
    linkBytes = 0;
    encodedValues = 0;
    encodingNs = 0;
    exchanges = 0;
    exchangeNs = 0;
    transferNs = 0;
    demands = 0;
    excessSum = 0;
    updateLength = 0;
    linkRate = Double.POSITIVE_INFINITY;
    local.clear();
    remote.clear();
  }

  /** Sums of the samples of {@link #addLag}. */
  public static final class Lag {
    private long count;
    private double receiverSum;
    private double senderSum;

    public long count() {
      return count;
    }

    /** Returns S; 0 without samples. */
    public double staleness() {
      return count == 0 ? 0 : (senderSum + receiverSum) / (2 * count);
    }

    /** Returns r·d; 0 without samples. */
    public double delay() {
      return count == 0 ? 0 : (senderSum - receiverSum) / (2 * count);
    }

    private void add(Lag more) {
      count += more.count;
      receiverSum += more.receiverSum;
      senderSum += more.senderSum;
    }

    private void clear() {
      count = 0;
      receiverSum = 0;
      senderSum = 0;
    }
  }
}
