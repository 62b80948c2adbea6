package io.flotilla.cluster.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.FakeMeta;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RegistryClientTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Duration SHORT = Duration.ofMillis(500);
  private static final RegistryCommand COMMAND = RegistryFixture.register("n1", "folder");

  private final FakeMeta meta = new FakeMeta();
  private final RegistryClient client = new RegistryClient(meta.groups);

  @AfterEach
  void stop() {
    meta.close();
  }

  @Test
  void aChangeIsVisibleToTheNextRead() {
    assertThat(done(client.execute(COMMAND, LONG))).containsInstanceOf(RegistryReply.Accepted.class);
    assertThat(done(client.read(LONG)).orElseThrow().nodes()).containsKey("n1");
  }

  static List<LongFunction<Reply>> notYet() {
    return List.of(Reply.NotLeader::new, id -> new Reply.Overloaded(id, false), Reply.OutcomeUnknown::new);
  }

  /** Registry commands are safe to retry, so the client also retries after an unknown outcome. */
  @ParameterizedTest
  @MethodSource("notYet")
  void aCommandIsRetriedUntilItsOutcomeIsKnown(LongFunction<Reply> reply) {
    meta.answerOnce(reply);
    assertThat(done(client.execute(COMMAND, LONG))).containsInstanceOf(RegistryReply.Accepted.class);
    assertThat(meta.requests()).hasSize(2);
  }

  @Test
  void aReadCanWaitForTheNextChange() {
    CompletionStage<Optional<Registry>> news = client.readNewerThan(0, LONG);
    assertThat(done(client.readNewerThan(0, SHORT))).isEmpty();
    assertThat(news.toCompletableFuture()).isNotDone();
    meta.apply(COMMAND);
    assertThat(done(news).orElseThrow().nodes()).containsKey("n1");
  }

  @Test
  void withoutAReplyTheResultIsEmpty() {
    meta.beSilent(true);
    assertThat(done(client.read(SHORT))).isEmpty();
    meta.beSilent(false);
    assertThat(done(client.read(LONG))).isPresent();
  }

  private static <T> T done(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
