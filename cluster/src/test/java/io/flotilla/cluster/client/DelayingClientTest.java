package io.flotilla.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raft.actor.RaftClock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class DelayingClientTest {
  private final List<String> sent = new ArrayList<>();
  private final List<Runnable> timers = new ArrayList<>();
  private final DelayingClient client = new DelayingClient(request -> {
    sent.add(new String(request.payload(), StandardCharsets.UTF_8));
    return CompletableFuture.completedFuture(new GroupReply.Failed());
  }, new ClientTime(null, RaftClock.system(), timers::add));

  @Test
  void aDelayedRequestLeavesWithTheNextOneToItsGroupOrWithTheTimer() {
    client.sendSoon(request("g1", "first"));
    CompletionStage<GroupReply> alone = client.sendSoon(request("g2", "alone"));
    assertThat(sent).isEmpty();

    client.send(request("g1", "next"));
    assertThat(sent).containsExactly("first", "next");

    timers.removeFirst().run();
    assertThat(sent).containsExactly("first", "next", "alone");
    assertThat(alone).isCompletedWithValue(new GroupReply.Failed());

    client.sendSoon(request("g1", "later"));
    assertThat(timers).hasSize(1);
  }

  private static GroupRequest request(String group, String text) {
    return new GroupRequest(group, GroupRequest.Kind.COMMAND, text.getBytes(StandardCharsets.UTF_8), Duration.ZERO, false);
  }
}
