package io.flotilla.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AdmissionTest {
  private static final int ALL = Admission.weightOf(Integer.MAX_VALUE, true);

  private final Admission admission = new Admission(Runnable::run);
  private final List<Integer> started = new ArrayList<>();

  private Runnable call(int number) {
    return () -> started.add(number);
  }

  @Test
  void smallCallsDoNotPassALargeOneUnlessItLeavesTheQueue() {
    Runnable large = call(2);
    admission.enter(call(1), 1);
    admission.enter(large, ALL);
    admission.enter(call(3), 1);
    assertThat(started).containsExactly(1);

    admission.leave(large, ALL);
    assertThat(started).containsExactly(1, 3);
  }

  @Test
  void aFullQueueRefusesFurtherCallsUntilThereIsRoom() {
    Runnable first = call(-1);
    admission.enter(first, ALL);
    assertThat(IntStream.range(0, Admission.MAX_WAITING).allMatch(number -> admission.enter(call(number), ALL))).isTrue();
    assertThat(admission.enter(call(-2), 1)).isFalse();

    admission.leave(first, ALL);
    assertThat(admission.enter(call(-3), 1)).isTrue();
    assertThat(started).containsExactly(-1, 0);
  }
}
