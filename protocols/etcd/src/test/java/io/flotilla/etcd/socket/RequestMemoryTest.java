package io.flotilla.etcd.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestMemoryTest {
  private final RequestMemory memory = new RequestMemory(300_000);
  private final List<String> admitted = new ArrayList<>();

  private RequestMemory.Share take(String name, int bytes) {
    return memory.take(bytes, () -> admitted.add(name));
  }

  @Test
  void largeRequestsWaitInTheirOrderAndSmallOnesDoNot() {
    RequestMemory.Share first = take("first", 200_000);
    RequestMemory.Share second = take("second", 200_000);
    RequestMemory.Share third = take("third", 20_000);
    RequestMemory.Share small = take("small", 100);
    assertThat(Stream.of(first, second, third, small)).map(RequestMemory.Share::isAdmitted)
        .containsExactly(true, false, false, true);

    first.release();

    assertThat(admitted).containsExactly("second", "third");
    Stream.of(second, third, small, small).forEach(RequestMemory.Share::release);
    assertThat(memory.usedBytes()).isZero();
  }

  @Test
  void aRequestWithoutRoomToWaitIsRefused() {
    Stream.of("first", "second", "third").forEach(name -> take(name, 250_000));

    assertThatThrownBy(() -> take("fourth", 250_000)).hasMessage("etcdserver: too many requests");
    assertThat(Stream.generate(() -> take("small", 16_000)).limit(9)).allMatch(RequestMemory.Share::isAdmitted);
  }

  @Test
  void aRequestThatIsSmallerThanFearedLetsOthersIn() {
    RequestMemory.Share unknown = take("unknown", 250_000);
    take("next", 250_000);

    unknown.shrinkTo(100);

    assertThat(admitted).containsExactly("next");
  }
}
