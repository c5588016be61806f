package dev.starling.learning.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ParcelOutboxTest {
  @Test
  void shouldDropOneTypeAndKeepTheOthersInOrder() {
    ParcelOutbox outbox = new ParcelOutbox(new ExchangeCounters());
    Parcel parcel = new Parcel();
    for (int i = 0; i < ParcelOutbox.CAPACITY - 1; i++) {
      outbox.add(Parcel.Type.SHARE, 1, i, 0);
      outbox.poll(parcel);
    }
    outbox.add(Parcel.Type.SHARE, 1, 0, 0);
    outbox.add(Parcel.Type.MODEL, 2, 0, 0);
    outbox.add(Parcel.Type.SHARE, 3, 0, 0);
    outbox.add(Parcel.Type.REQUEST, 4, 0, 0);
    outbox.remove(Parcel.Type.SHARE);
    List<Integer> left = new ArrayList<>();
    while (!outbox.isEmpty()) {
      outbox.poll(parcel);
      left.add(parcel.target());
    }
    assertThat(left).containsExactly(2, 4);
  }
}
