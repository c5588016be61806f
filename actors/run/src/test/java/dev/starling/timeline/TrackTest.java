package dev.starling.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class TrackTest {
  private static final int LANE = 3;

  private final List<String> told = new ArrayList<>();
  private long nowNs;
  private final Track track =
      new Track(
          new Timeline() {
            @Override
            public void begin(long run) {
              told.add("run " + run);
            }

            @Override
            public void add(int thread, long what, long fromNs, long untilNs) {
              told.add(
                  "%s %d/%d on %d: %d-%d"
                      .formatted(
                          Span.occupation(what),
                          Span.learner(what),
                          Span.peer(what),
                          thread,
                          fromNs,
                          untilNs));
            }
          },
          LANE,
          () -> nowNs);

  @Test
  void shouldInterruptWhatItDoesForWhatIsInside() {
    track.start(0);
    long before = at(10_000, () -> track.turnTo(Occupation.MIX, 4, 7));
    long mixing = at(20_000, () -> track.turnTo(Occupation.SEND, 4, 5));
    at(50_000, () -> back(mixing));
    at(90_000, () -> back(before));
    track.flush();

    assertThat(told)
        .containsExactly(
            "MIX 4/7 on 3: 10000-20000", "SEND 4/5 on 3: 20000-50000", "MIX 4/7 on 3: 50000-90000");
  }

  @Test
  void shouldTellOnceWhatGoesOn() {
    track.start(0);
    for (long ns = 10_000; ns <= 1_000_000; ns += 10_000) {
      track.fill(Occupation.WAIT, ns);
    }
    track.fill(Occupation.OTHER, 1_010_000);
    track.flush();

    assertThat(told)
        .containsExactly("WAIT -1/-1 on 3: 0-1000000", "OTHER -1/-1 on 3: 1000000-1010000");
  }

  @Test
  void shouldSayNothingOfRemaindersTooShortToSee() {
    track.start(0);
    long before = at(0, () -> track.turnTo(Occupation.STEP, 1, Span.NOBODY));
    at(30_000, () -> back(before));
    track.fill(Occupation.OTHER, 30_000 + Track.SHORTEST_NS - 1);
    track.flush();

    assertThat(told).containsExactly("STEP 1/-1 on 3: 0-30000");
  }

  private long back(long before) {
    track.turnBack(before);
    return before;
  }

  private long at(long ns, LongSupplier call) {
    nowNs = ns;
    return call.getAsLong();
  }
}
