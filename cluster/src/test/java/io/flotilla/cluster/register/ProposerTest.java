package io.flotilla.cluster.register;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.register.AcceptorProtocol.Answer;
import io.flotilla.cluster.register.AcceptorProtocol.Question;
import io.flotilla.cluster.register.AcceptorProtocol.Room;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProposerTest {
  private static final RegisterEpoch EPOCH = RegisterEpochTest.through("abc");
  private static final Ballot FIRST = new Ballot(1, 1, 0);
  private static final Answer NOTHING = new Answer.Holds(Ballot.NONE, Optional.empty(), Room.ENOUGH);

  private final Proposer put = new Proposer(new RegisterRequest.Put("r", new byte[1], OptionalLong.empty()), false, 1);

  private static Proposer.Step fromQuorum(Proposer proposer, Answer answer) {
    assertThat(proposer.onAnswer(EPOCH.acceptors().getFirst(), answer)).isEqualTo(new Proposer.Wait());
    assertThat(proposer.onAnswer(EPOCH.acceptors().getFirst(), answer)).as("a repeated answer").isEqualTo(new Proposer.Wait());
    return proposer.onAnswer(EPOCH.acceptors().getLast(), answer);
  }

  @Test
  void aReadTakesOneRoundTripIfAQuorumAgrees() {
    Proposer get = new Proposer(new RegisterRequest.Get("r"), false, 1);

    assertThat(get.begin(EPOCH, FIRST)).isEqualTo(new Proposer.Send(new Question.Read("r")));
    assertThat(fromQuorum(get, NOTHING)).isEqualTo(new Proposer.Finish(new RegisterReply.NotFound()));
  }

  @Test
  void theOutcomeIsUnknownOnlyOnceTheValueWasSent() {
    put.begin(EPOCH, FIRST);
    assertThat(put.giveUp().reply()).isEqualTo(new RegisterReply.NotApplied(RegisterReply.Reason.NO_QUORUM));

    fromQuorum(put, NOTHING);
    put.begin(EPOCH, new Ballot(1, 2, 0));
    assertThat(fromQuorum(put, new Answer.Crowded())).isEqualTo(new Proposer.Finish(new RegisterReply.OutcomeUnknown()));
  }

  @Test
  void aRetryFindsItsMarkAfter31OtherProposers() {
    assertThat(retryAfter(31)).isEqualTo(new Proposer.Finish(new RegisterReply.Written(1)));
  }

  @Test
  void aRetryWhoseMarkWasDroppedHasAnUnknownOutcome() {
    assertThat(retryAfter(32)).isEqualTo(new Proposer.Finish(new RegisterReply.OutcomeUnknown()));
  }

  private Proposer.Step retryAfter(int otherProposers) {
    put.begin(EPOCH, FIRST);
    RegisterContent content = ((Question.Accept) ((Proposer.Send) fromQuorum(put, NOTHING)).question()).content();
    for (int write = 0; write < 2 * otherProposers; write++) {
      content = content.withValue(content.version() + 1, new byte[1], new Ballot(1, 2 + write, 1 + write % otherProposers));
    }
    put.begin(EPOCH, new Ballot(1, 100, 0));
    fromQuorum(put, new Answer.Holds(content.marks().getLast(), Optional.of(content), Room.ENOUGH));
    return fromQuorum(put, new Answer.Done());
  }

  @ParameterizedTest
  @CsvSource({"0, false", "1, true", "2, false"})
  void aConditionalDeletionNeedsTheCurrentVersion(long version, boolean deletes) {
    Proposal proposal = Proposal.of(new RegisterRequest.Delete("r", OptionalLong.of(version)),
        RegisterContent.fromNothing(1).withValue(1, new byte[0], FIRST), new Ballot(1, 2, 0), new TreeMap<>(), 1);

    assertThat(proposal.reply()).isEqualTo(deletes ? new RegisterReply.Deleted(true) : new RegisterReply.VersionMismatch(1));
    assertThat(proposal.content().hasValue()).isEqualTo(!deletes);
  }
}
