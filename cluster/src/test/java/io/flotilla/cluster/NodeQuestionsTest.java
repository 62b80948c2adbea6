package io.flotilla.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.NodeQuestions.Target;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeQuestionsTest {
  private static final Target<Greet, String> GREETER = Target.since(3, "greeter", Duration.ofMinutes(1));

  private record Greet(ActorRef<String> replyTo) {}

  private final FakeMeta meta = new FakeMeta();
  private final AtomicInteger greetings = new AtomicInteger();

  @BeforeEach
  void start() {
    meta.testKit.spawn(Behaviors.<Greet>receiveMessage(question -> {
      greetings.incrementAndGet();
      question.replyTo().tell("hello");
      return Behaviors.same();
    }), GREETER.actor());
  }

  @AfterEach
  void stop() {
    meta.close();
  }

  @Test
  void belowTheLevelOnlyThisNodeIsAsked() {
    assertThat(atLevel(2).askAll(GREETER, Greet::new).toCompletableFuture().join())
        .isEqualTo(Map.of("n1", new NodeAnswer.Answered<>("hello"), "n2", new NodeAnswer.TooOld<>(), "n3", new NodeAnswer.TooOld<>()));
    assertThat(greetings).hasValue(1);
  }

  @Test
  void fromTheLevelOnOtherNodesAreAsked() {
    assertThat(ask("n2", GREETER)).isEqualTo(new NodeAnswer.Answered<>("hello"));
  }

  @Test
  void aNodeWithoutAnAnswerOrAnAddressIsSilent() {
    assertThat(ask("n2", Target.always("absent", Duration.ofMillis(20)))).isEqualTo(new NodeAnswer.Silent<>());
    assertThat(ask("n9", GREETER)).isEqualTo(new NodeAnswer.Silent<>());
  }

  @Test
  void aSecondProcessDoesNotAnswerForTheRegisteredNode() {
    NodeActors actors = meta.actors.restrictedTo(meta.contact("n1").address()::equals, meta.system().ignoreRef());
    NodeQuestions second = new NodeQuestions(meta.system(), Contact.unknown("n1"), meta.directory, actors, () -> 3);
    assertThat(second.<Greet, String>ask("n1", Target.always(GREETER.actor(), GREETER.limit()), Greet::new).toCompletableFuture().join())
        .isEqualTo(new NodeAnswer.Answered<>("hello"));
  }

  private NodeAnswer<String> ask(String node, Target<Greet, String> target) {
    return atLevel(3).ask(node, target, Greet::new).toCompletableFuture().join();
  }

  private NodeQuestions atLevel(int level) {
    return new NodeQuestions(meta.testKit.system(), meta.contact("n1"), meta.directory, meta.actors, () -> level);
  }
}
