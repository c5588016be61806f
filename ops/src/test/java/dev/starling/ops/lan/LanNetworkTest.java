package dev.starling.ops.lan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.summary.RunSummary;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Networks with unequal MTUs, port forwarding and firewalls. */
@Tag("system")
class LanNetworkTest {
  private static final String PRIVATE = "10.9.9.9";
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
      for (int machine = 1; machine <= 3; machine++) {
        assertThat(lan.counter(machine, "UdpInDatagrams")).isGreaterThan(1000);
        assertThat(lan.counter(machine, "IpFragCreates")).isZero();
      }
    }
  }

  @Test
  void shouldNameTheNodeAndThePortThatAFirewallBlocks() {
    try (Lan lan = Lan.of(3, "doctor and a run behind firewalls");
        LanCluster cluster = new LanCluster(lan, 3, folder)) {
      lan.setMtu(1, 9000);
      lan.setMtu(2, 9000);
      cluster.startUpTo(1);
      String first = "UDP port 25521 of node n1 (" + lan.address(1) + ")";
      String second = "UDP port 25521 of this machine (" + lan.address(2) + ")";

      lan.limitEgress(2, 1_000_000, 50);
      String open = cluster.doctor(2, 1);
      Matcher rate = Pattern.compile("ok +peer udp out +([0-9.]+) Mbit/s").matcher(open);
      assertThat(rate.find()).as(open).isTrue();
      assertThat(Double.parseDouble(rate.group(1))).as(open).isBetween(4.0, 9.0);
      assertThat(open).contains(first + ", in packets of 8960", second + ", in packets of 8960");
      lan.liftLimit(2);

      lan.filter(1, "input", "udp dport 25521 drop", "udp sport 25521 drop");
      assertThat(cluster.doctor(2, 1))
          .contains("no packet arrives from this machine to " + first)
          .contains("packets arrive from node n1 to " + second + ", but the replies do not");

      lan.filter(1, "input", "udp length > 1500 drop");
      assertThat(cluster.doctor(2, 1)).contains(first + ", but packets of 8960 bytes do not");

      lan.filter(1, "input", "udp dport 25521 drop");
      lan.filter(2, "input", "tcp dport 25520 drop");
      assertThat(cluster.doctor(2, 1))
          .contains("connect back to TCP port 25520 of " + lan.address(2));

      lan.filter(2, "input");
      cluster.startUpTo(2);
      cluster.awaitAllKnown();
      assertThat(cluster.train(1, RUN.split(" ")).awaitFailure(120))
          .contains("node n2: no answer from " + first);
    }
  }
}
