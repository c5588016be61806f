package dev.starling.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.ops.nodes.StatusText;
import java.nio.FloatBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.deeplearning4j.nn.conf.NeuralNetConfiguration;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.deeplearning4j.nn.graph.ComputationGraph;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nd4j.linalg.activations.Activation;
import org.nd4j.linalg.api.buffer.DataType;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.dataset.DataSet;
import org.nd4j.linalg.factory.Nd4j;
import org.nd4j.linalg.indexing.NDArrayIndex;
import org.nd4j.linalg.learning.config.Sgd;
import org.nd4j.linalg.lossfunctions.LossFunctions.LossFunction;

/** Real nodes in this JVM. Two loopback addresses stand for two machines. */
@Timeout(300)
class GroupMemberTest {
  private static final Duration LONG = Duration.ofMinutes(2);

  /** Addresses of this test alone, so that the search for members finds no other test's. */
  private final String subnet =
      "127.%d.%d."
          .formatted(100 + new SecureRandom().nextInt(100), new SecureRandom().nextInt(256));

  private final GroupOptions here = GroupOptions.of("test").bind(subnet + 1);
  private final GroupOptions there = here.bind(subnet + 2).nodes(List.of(subnet + 1));
  private final List<GroupMember> members = new CopyOnWriteArrayList<>();

  @AfterEach
  void leave() {
    members.forEach(GroupMember::close);
  }

  @Test
  @Tag("long")
  void shouldTellBothOfTwoWaitingMembersThatTheyDisagree() {
    GroupOptions pair = here.minMembers(2).joinTimeout(Duration.ofSeconds(10));

    List<CompletableFuture<GroupMember>> joins =
        Stream.of(pair, pair.equalWeight(true))
            .map(options ->
                CompletableFuture.supplyAsync(
                    () -> join(new float[10], options), work -> new Thread(work).start()))
            .toList();

    for (CompletableFuture<GroupMember> each : joins) {
      assertThatThrownBy(each::join)
          .hasMessageContaining("unlike this member: all members must agree");
    }
  }

  @Test
  void shouldTakeAGroupFromItsFirstMemberToItsLast() {
    float[] first = filled(10_000, 1);
    GroupMember a = join(first, here);
    assertThat(a.size()).isOne();

    float[] second = filled(10_000, 7);
    GroupMember b = join(second, here.maxLead(2));
    assertThat(second).as("a late joiner's model").containsOnly(1);
    assertThat(List.of(a.rank(), b.rank())).containsExactly(0, 1);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> join(new float[9_999], here))
        .withMessageContaining(
            "tensor 0 is 'parameters [9999]' here and 'parameters [10000]' there");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> join(new float[10_000], here.equalWeight(true)))
        .withMessageContaining("has equal weight off, unlike this member: all members must agree");
    assertThat(a.statistics().pushesSent())
        .as("the first model, and no push without a step")
        .isOne();

    Arrays.fill(second, 3);
    stepBothUntil(a, b, () -> isAllNear(first, 2, 1e-4f) && isAllNear(second, 2, 1e-4f));
    await(() -> applied(a) > 0 && applied(b) > 1);

    CompletableFuture<Integer> led = async(() -> stepTimes(b, 4));
    await(() -> stepTimes(a, 1) > 0 && led.isDone());
    await(() -> b.progress() >= 4);

    try (ClusterClient client =
        ClusterClient.connect(
            "starling", HostPort.parse(a.address(), 0), Optional.empty(), ConfigFactory.empty())) {
      await(() -> client.status().learners() == 2);
      assertThat(StatusText.of(client.status(), "--cluster HOST"))
          .contains(a.address(), b.address(), "test: 2 learners, training");
    }

    CompletableFuture<Integer> other = async(() -> b.finish(LONG));
    assertThat(List.of(a.finish(LONG), other.join())).containsOnly(2);
    assertThat(first).isEqualTo(second);

    assertThatThrownBy(() -> a.finish(Duration.ZERO))
        .isInstanceOf(StarlingException.class)
        .hasMessageContaining("not all of the 2 members have called finish");
    assertThat(b.finish(LONG)).as("b does not wait for a member that gave up").isBetween(1, 2);

    a.close();
    await(() -> b.size() == 1);
    stepTimes(b, 10);
    assertThat(b.finish(LONG)).isOne();
  }

  @Test
  void shouldUseTheTransportThatBothMembersAllow() {
    GroupMember a = join(filled(10_000, 1), here);
    float[] second = filled(10_000, 7);
    join(second, there.transport(Transport.UDP).mtu(1024));

    assertThat(second).containsOnly(1);
    try (ClusterClient client =
        ClusterClient.connect(
            "starling", HostPort.parse(a.address(), 0), Optional.empty(), ConfigFactory.empty())) {
      await(() ->
          StatusText.of(client.status(), "--cluster HOST").contains("links       2 over UDP"));
    }
  }

  @Test
  void shouldMixTheNetworksOfDl4jDuringFit() {
    OutputLayer layer =
        new OutputLayer.Builder(LossFunction.MSE)
            .nIn(2)
            .nOut(1)
            .hasBias(false)
            .activation(Activation.IDENTITY)
            .build();
    MultiLayerNetwork network =
        new MultiLayerNetwork(
            new NeuralNetConfiguration.Builder().updater(new Sgd(0.1)).list().layer(layer).build());
    network.init();
    // The graph's parameters have the same name, 0_W.
    ComputationGraph graph =
        new ComputationGraph(
            new NeuralNetConfiguration.Builder()
                .updater(new Sgd(0.1))
                .graphBuilder()
                .addInputs("in")
                .addLayer("0", layer.clone(), "in")
                .setOutputs("0")
                .build());
    graph.init();
    // Each member's data determine only one of the two weights.
    DataSet left =
        new DataSet(Nd4j.create(new float[][] {{1, 0}}), Nd4j.create(new float[][] {{3}}));
    DataSet right =
        new DataSet(Nd4j.create(new float[][] {{0, 1}}), Nd4j.create(new float[][] {{-2}}));

    try (GossipListener a = GossipListener.join(network, here);
        GossipListener b = GossipListener.join(graph, here)) {
      await(() -> {
        network.fit(left);
        graph.fit(right);
        return Math.abs(network.params().getFloat(1) + 2) < 0.01
            && Math.abs(graph.params().getFloat(0) - 3) < 0.01;
      });
      CompletableFuture<Integer> other = async(() -> b.member().finish(LONG));
      assertThat(List.of(a.member().finish(LONG), other.join())).containsOnly(2);
    }

    assertThat(network.params().toFloatVector())
        .containsExactly(graph.params().toFloatVector())
        .containsExactly(new float[] {3, -2}, within(0.05f));
    network.fit(left);
  }

  @Test
  @Tag("system")
  void shouldQuantizeAndEncryptBetweenMachines(@TempDir Path folder) throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/openssl")), "needs openssl");
    for (String command :
        List.of(
            "req -x509 -newkey rsa:2048 -nodes -subj /CN=ca -keyout ca.key -out ca.pem",
            "req -newkey rsa:2048 -nodes -subj /CN=test -keyout own.key -out own.csr",
            "x509 -req -in own.csr -CA ca.pem -CAkey ca.key -CAcreateserial -days 90 -out own.pem")) {
      ProcessBuilder openssl = new ProcessBuilder(("/usr/bin/openssl " + command).split(" "));
      assertThat(openssl.directory(folder.toFile()).start().waitFor()).isZero();
    }
    Path key = folder.resolve("own.key");
    Path certificate = folder.resolve("own.pem");
    Path authority = folder.resolve("ca.pem");
    float[] first = filled(50_000, 1);
    GroupMember a = join(first, here.tls(key, certificate, authority));
    // A view into a larger array.
    INDArray whole = Nd4j.zeros(DataType.FLOAT, 50_020);
    INDArray second = whole.get(NDArrayIndex.interval(10, 50_010));
    GroupMember b = GroupMember.join(second, there.bits(8).tls(key, certificate, authority));
    members.add(b);
    assertThat(second.toFloatVector()).containsOnly(1);
    assertThat(whole.sumNumber().intValue()).isEqualTo(50_000);

    second.assign(3);
    await(() -> a.size() == 2 && b.size() == 2);
    stepBothUntil(a, b, () -> isAllNear(first, 2, 0.05f) && b.statistics().pushesSent() > 0);

    assertThat(b.statistics().bytesSent())
        .isLessThan(100_000 * b.statistics().pushesSent() + 100_000);
  }

  @Test
  void shouldReachTheMemoryOfAViewOfAView() {
    INDArray whole = Nd4j.arange(20).castTo(DataType.FLOAT);
    INDArray view = whole.get(NDArrayIndex.interval(5, 15)).get(NDArrayIndex.interval(2, 4));

    assertThat(GroupMember.bufferOf(view)).isEqualTo(FloatBuffer.wrap(new float[] {7, 8}));
    assertThat(GroupMember.bufferOf(whole.reshape(4, 5).getRow(2)).get(1)).isEqualTo(11);
  }

  @Test
  void shouldRefuseUnsuitableParametersAndOptions() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> GroupMember.join(FloatBuffer.allocate(0), here))
        .withMessageContaining("no trainable parameters");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> GroupMember.join(FloatBuffer.allocate(1).asReadOnlyBuffer(), here))
        .withMessageContaining("read-only");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> GroupMember.join(Nd4j.zeros(DataType.DOUBLE, 3), here))
        .withMessageContaining("must be of type FLOAT");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> GroupMember.join(Nd4j.zeros(DataType.FLOAT, 3, 3).getColumn(1), here))
        .withMessageContaining("contiguous");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> GroupMember.join(FloatBuffer.allocate(1), here.bind("0.0.0.0")))
        .withMessageContaining("other machines cannot reach 0.0.0.0");
    assertThatIllegalArgumentException().isThrownBy(() -> here.bits(4));
    assertThatIllegalArgumentException().isThrownBy(() -> here.stalenessTarget(0));
    assertThatIllegalArgumentException().isThrownBy(() -> here.pushesPerStep(Double.NaN));
    assertThatIllegalArgumentException().isThrownBy(() -> GroupOptions.of("two words"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> here.mtu(1400))
        .withMessageStartingWith("mtu must be a multiple of 32");
  }

  private GroupMember join(float[] parameters, GroupOptions options) {
    GroupMember member = GroupMember.join(FloatBuffer.wrap(parameters), options);
    members.add(member);
    return member;
  }

  /** Applies the inbox without a step, and returns the pushes applied so far. */
  private static long applied(GroupMember member) {
    member.beforeStep();
    return member.statistics().pushesApplied();
  }

  private static void step(GroupMember member) {
    member.beforeStep();
    member.afterStep();
  }

  private static void stepBothUntil(GroupMember a, GroupMember b, BooleanSupplier isDone) {
    await(() -> {
      step(a);
      step(b);
      return isDone.getAsBoolean();
    });
  }

  private static boolean isAllNear(float[] values, float target, float distance) {
    return IntStream.range(0, values.length).allMatch(i -> Math.abs(values[i] - target) < distance);
  }

  private static int stepTimes(GroupMember member, int steps) {
    for (int i = 0; i < steps; i++) {
      step(member);
    }
    return steps;
  }

  private static <T> CompletableFuture<T> async(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, task -> new Thread(task).start());
  }

  /** The class's timeout interrupts the wait. */
  private static void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      assertThat(Thread.currentThread().isInterrupted()).as("timed out").isFalse();
      new SleepingMillisIdleStrategy(5).idle();
    }
  }

  private static float[] filled(int length, float value) {
    float[] values = new float[length];
    Arrays.fill(values, value);
    return values;
  }
}
