package io.flotilla.cluster.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.raft.actor.RaftClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RecentChecksTest {
  @AutoClose("shutdownTestKit")
  private final ActorTestKit testKit = ActorTestKit.create(ConfigFactory.parseString("pekko.actor.provider = local"));
  private final List<CompletableFuture<Optional<SortedMap<String, LastCheck>>>> questions = new ArrayList<>();
  private long nowNanos;

  private final RaftClock clock = new RaftClock() {
    @Override
    public long nanos() {
      return nowNanos;
    }

    @Override
    public long millis() {
      return 0;
    }
  };

  @Test
  void metaIsAskedRarelyAndItsSilenceKeepsTheCopy() {
    RecentChecks recent = new RecentChecks(this::ask, new ClientTime(testKit.system(), clock));
    assertThat(questions).isEmpty();

    assertThat(recent.readWithoutWaiting()).isEmpty();
    questions.getLast().complete(Optional.of(new TreeMap<>(Map.of("g1", new LastCheck(1, 1, 0, CheckVerdict.failed("why"))))));
    assertThat(recent.readWithoutWaiting()).containsOnlyKeys("g1");
    assertThat(questions).hasSize(1);

    nowNanos += RecentChecks.MAX_AGE.toNanos();
    assertThat(recent.read().toCompletableFuture().join()).containsOnlyKeys("g1");
    questions.get(1).complete(Optional.empty());
    assertThat(recent.readWithoutWaiting()).containsOnlyKeys("g1");
  }

  private CompletableFuture<Optional<SortedMap<String, LastCheck>>> ask() {
    questions.add(new CompletableFuture<>());
    return questions.getLast();
  }
}
