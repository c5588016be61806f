package dev.starling.ops.lan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.measure.NodeLink;
import dev.starling.summary.RunSummary;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Networks with unequal MTUs, port forwarding and firewalls. */
@Tag("system")
@Tag("concurrent")
@Tag("long")
class LanNetworkTest {
  private static final String PRIVATE = "10.9.9.9";
  private static final String TCP = "TCP port 25571";
  private static final String UDP = "UDP port 25521";
  private static final String RUN = "--learners 6 --split iid --update-rate 20 --updates 40";

  @TempDir private Path folder;

  @Test
  void shouldTrainWithoutFragmentsAcrossUnequalMtusAndPortForwarding() {
    try (Lan lan = Lan.of(4, "a run across unequal MTUs and port forwarding");
        LanCluster cluster = new LanCluster(lan, 4, folder)) {
      lan.setMtu(1, 9000);
      lan.setMtu(2, 1280);
      lan.setMtu(3, 1420);
      lan.forward(3, PRIVATE, 30_000, 31_000);
      // Models reach the second node over UDP, and the others over TCP.
      lan.filter(2, "input", "tcp dport 25571 drop");
      cluster.startUpTo(2);
      cluster.start(
          3, PRIVATE, "--advertise", lan.address(3) + ":30000", "--advertise-data-port", "31000");
      cluster.awaitAllKnown();
      // The submitter, too, has only one open port.
      lan.filter(4, "input", "tcp flags & (syn | ack) == syn tcp dport != 26000 drop");

      String options = RUN + " --set cluster.port=26000 --set cluster.host=" + lan.address(4);
      RunSummary summary = cluster.train(1, options.split(" ")).awaitEnd(120);

      assertThat(summary.gossip().sent()).as(cluster.toString()).isPositive();
      assertThat(cluster.node(3).log()).contains("data " + lan.address(3) + ":31000/udp");
      assertThat(lan.counter(2, "UdpInDatagrams")).isGreaterThan(1000);
      assertThat(summary.transport().links())
          .hasSize(6)
          .allSatisfy(link ->
              assertThat(link.transport())
                  .isEqualTo(link.to().equals("n2") ? NodeLink.UDP : NodeLink.TCP));
      for (int machine = 1; machine <= 3; machine++) {
        assertThat(lan.counter(machine, "IpFragCreates")).isZero();
      }
    }
  }

  @Test
  @Tag("long")
  void shouldNameTheNodeAndThePortThatAFirewallBlocks() {
    try (Lan lan = Lan.of(3, "doctor and a run behind firewalls");
        LanCluster cluster = new LanCluster(lan, 3, folder)) {
      lan.setMtu(1, 9000);
      lan.setMtu(2, 9000);
      cluster.startUpTo(1);
      String first = " of node n1 (" + lan.address(1) + ")";
      String second = " of this machine (" + lan.address(2) + ")";

      lan.limitEgress(2, 1_000_000, 50);
      String open = cluster.doctor(2, 1);
      Matcher rate =
          Pattern.compile("ok +peer tcp out +([0-9.]+) Mbit/s.* round trip").matcher(open);
      assertThat(rate.find()).as(open).isTrue();
      assertThat(Double.parseDouble(rate.group(1))).as(open).isBetween(4.0, 9.0);
      assertThat(open)
          .contains(UDP + first + ", in packets of 8960", UDP + second + ", in packets of 8960");
      lan.liftLimit(2);

      lan.filter(1, "input", "tcp dport 25571 drop", "udp sport 25521 drop");
      assertThat(cluster.doctor(2, 1))
          .containsPattern(
              "warning +peer tcp out +no connection opens from this machine to "
                  + Pattern.quote(TCP + first))
          .containsPattern("ok +peer udp out +[0-9,.]+ Mbit/s")
          .containsPattern("ok +peer tcp in +[0-9,.]+ Mbit/s")
          .containsPattern(
              "warning +peer udp in +packets arrive from node n1 to "
                  + Pattern.quote(UDP + second)
                  + ", but the replies do not");

      lan.filter(1, "input", "udp length > 1500 drop");
      assertThat(cluster.doctor(2, 1, "--transport", "udp"))
          .containsPattern("fault +peer udp out .*, but packets of 8960 bytes do not")
          .doesNotContain("peer tcp out");

      lan.filter(1, "input", "tcp dport 25571 drop", "udp dport 25521 drop");
      cluster.startUpTo(2);
      cluster.awaitAllKnown();
      LanRun run = cluster.train(1, RUN.split(" "));
      // The doctor's timeout passes during that of the run.
      lan.filter(3, "input", "tcp dport 25520 drop");
      assertThat(cluster.doctor(3, 1))
          .contains("connect back to TCP port 25520 of " + lan.address(3));
      assertThat(run.awaitFailure(120))
          .contains("node n2: no answer from " + TCP + " or " + UDP + first);
    }
  }
}
