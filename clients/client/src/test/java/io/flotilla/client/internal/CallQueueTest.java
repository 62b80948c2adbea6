package io.flotilla.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CallQueueTest {
  private static final int ALL = CallQueue.weightOf(Integer.MAX_VALUE, true);

  private final CallQueue queue = new CallQueue(Runnable::run);
  private final List<Integer> started = new ArrayList<>();

  private Runnable call(int number) {
    return () -> started.add(number);
  }

  @Test
  void smallCallsDoNotPassALargeOneUnlessItLeavesTheQueue() {
    Runnable large = call(2);
    queue.enter(call(1), 1);
    queue.enter(large, ALL);
    queue.enter(call(3), 1);
    assertThat(started).containsExactly(1);

    queue.leave(large, ALL);
    assertThat(started).containsExactly(1, 3);
  }

  @Test
  void aFullQueueRefusesFurtherCallsUntilThereIsRoom() {
    Runnable first = call(-1);
    queue.enter(first, ALL);
    assertThat(IntStream.range(0, CallQueue.MAX_WAITING).allMatch(number -> queue.enter(call(number), ALL))).isTrue();
    assertThat(queue.enter(call(-2), 1)).isFalse();

    queue.leave(first, ALL);
    assertThat(queue.enter(call(-3), 1)).isTrue();
    assertThat(started).containsExactly(-1, 0);
  }
}
