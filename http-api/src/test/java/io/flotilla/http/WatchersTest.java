package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;

class WatchersTest {
  @Test
  void aStreamCountsBeforeItStarts() {
    Watchers watchers = new Watchers(1);
    var _ = watchers.stream(Source.never());
    assertThatThrownBy(() -> watchers.stream(Source.never())).isInstanceOf(RefusedException.class);
  }

  @Test
  void aStopEndsTheStreams() {
    ActorTestKit kit = ActorTestKit.create(ConfigFactory.parseString("pekko.actor.provider = local"));
    try {
      Watchers watchers = new Watchers(1);
      CompletionStage<Done> ended = watchers.stream(Source.never()).runWith(Sink.ignore(), kit.system());
      watchers.stop();
      assertThat(ended).succeedsWithin(Duration.ofSeconds(30));
    } finally {
      kit.shutdownTestKit();
    }
  }
}
