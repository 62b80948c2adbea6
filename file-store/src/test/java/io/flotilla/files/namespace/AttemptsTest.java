package io.flotilla.files.namespace;

import static io.flotilla.files.namespace.NamespaceDriver.refusalIn;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class AttemptsTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final NamespaceDriver namespace = new NamespaceDriver();

  private static NamespaceCommand deletion(int call, int number) {
    return new NamespaceCommand.Attempted(new Attempt(new UUID(0, call), number), Optional.of(new NamespaceCommand.Retention(HOUR, 2)),
        new NamespaceCommand.DeleteBucket("b"));
  }

  @Test
  void aRefusalHoldsOnlyForEarlierAttempts() {
    namespace.put("a");
    assertThat(refusalIn(namespace.execute(deletion(1, 2)))).contains(Refusal.BUCKET_NOT_EMPTY);
    namespace.delete("a");
    namespace.restart();

    namespace.expectRefusal(Refusal.BUCKET_NOT_EMPTY, deletion(1, 1));
    assertThat(refusalIn(namespace.execute(deletion(1, 2)))).as("a node repeats an attempt after a freeze").isEmpty();
  }

  @Test
  void anOutcomeEndsWithItsTime() {
    namespace.execute(deletion(1, 2));
    namespace.pass(HOUR.minusSeconds(1));
    assertThat(refusalIn(namespace.execute(deletion(1, 1)))).isEmpty();

    namespace.pass(Duration.ofSeconds(1));
    assertThat(refusalIn(namespace.execute(deletion(1, 2)))).contains(Refusal.NO_SUCH_BUCKET);
  }

  @Test
  void aRetryProlongsTheShortOutcomeOfAFirstAttempt() {
    namespace.execute(new NamespaceCommand.Attempted(new Attempt(new UUID(0, 1), 1),
        Optional.of(new NamespaceCommand.Retention(Duration.ofMinutes(5), 2)), new NamespaceCommand.DeleteBucket("b")));
    namespace.execute(deletion(1, 3));
    namespace.execute(new NamespaceCommand.CreateBucket("b", 10));
    namespace.pass(HOUR.minusSeconds(1));

    namespace.execute(deletion(1, 2));

    assertThat(refusalIn(namespace.ask(new NamespaceQuery.GetBucket("b")))).isEmpty();
  }

  @Test
  void theOldestOutcomeMakesRoom() {
    for (int call = 1; call <= 3; call++) {
      namespace.execute(deletion(call, 2));
      namespace.pass(Duration.ofSeconds(1));
    }
    namespace.execute(new NamespaceCommand.CreateBucket("b", 10));

    namespace.expectRefusal(Refusal.NO_SUCH_BUCKET, deletion(2, 1));
    namespace.execute(deletion(1, 1));
    assertThat(refusalIn(namespace.ask(new NamespaceQuery.GetBucket("b")))).contains(Refusal.NO_SUCH_BUCKET);
  }

  @Test
  void level2RefusesAnAttemptWithTheTextThatNodesLookFor() {
    NamespaceMachine machine = new NamespaceMachine();
    machine.useLevel(2);

    byte[] reply = machine.commandCheck().refusalOf(Proposal.CODEC.encode(new Proposal(0, 0, deletion(1, 1)))).orElseThrow();

    assertThat(((NamespaceReply.Refused) NamespaceReply.CODEC.decodeTrusted(reply)).message())
        .startsWith("the table cannot read the request: ");
  }

  @Test
  void level3RefusesAnUnknownCommandWithAFieldAndTheSameText() {
    NamespaceMachine machine = new NamespaceMachine();
    machine.useLevel(3);

    byte[] reply = machine.commandCheck().refusalOf(new byte[] {1}).orElseThrow();

    NamespaceReply.Refused refused = (NamespaceReply.Refused) NamespaceReply.CODEC.decodeTrusted(reply);
    assertThat(refused.refusal()).isEqualTo(Refusal.NEEDS_UPGRADE);
    assertThat(refused.message()).startsWith("the table cannot read the request: ");
  }
}
