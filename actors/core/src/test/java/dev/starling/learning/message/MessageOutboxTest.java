package dev.starling.learning.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageOutboxTest {
  @Test
  void shouldDropOneTypeAndKeepTheOthersInOrder() {
    MessageOutbox outbox = new MessageOutbox(new LearnerCounters(), MessageOutbox.CAPACITY);
    PeerMessage peerMessage = new PeerMessage();
    for (int i = 0; i < MessageOutbox.CAPACITY - 1; i++) {
      outbox.add(PeerMessage.Type.SHARE, 1, i, 0);
      outbox.poll(peerMessage);
    }
    outbox.add(PeerMessage.Type.SHARE, 1, 0, 0);
    outbox.add(PeerMessage.Type.MODEL, 2, 0, 0);
    outbox.add(PeerMessage.Type.SHARE, 3, 0, 0);
    outbox.add(PeerMessage.Type.REQUEST, 4, 0, 0);
    outbox.remove(PeerMessage.Type.SHARE);
    List<Integer> left = new ArrayList<>();
    while (!outbox.isEmpty()) {
      outbox.poll(peerMessage);
      left.add(peerMessage.target());
    }
    assertThat(left).containsExactly(2, 4);
  }
}
