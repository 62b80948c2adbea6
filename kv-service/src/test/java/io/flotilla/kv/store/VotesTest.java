package io.flotilla.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.Part;
import io.flotilla.kv.Vote;
import io.flotilla.kv.VoteCommand;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The life of one part in its group, with commands that come late or twice. */
class VotesTest {
  private final Machine group = new Machine();
  private final Part part = new Part(new UUID(7, 1), "g1", 0, group.timeMillis + 10_000);
  private final Part rival = new Part(new UUID(7, 2), "g1", 0, Long.MAX_VALUE);

  @Test
  void aYesKeepsItsLockAfterTheDeadlineAndARestart() throws IOException {
    Vote yes = group.prepare(part, "a");
    group.timeMillis = part.deadlineMillis() + 1;
    group.restore(group.snapshot());

    assertThat(group.vote(new VoteCommand.Recover(part))).isInstanceOf(Vote.Yes.class).isEqualTo(yes);
    assertThat(group.prepare(rival, "a")).isEqualTo(new Vote.No(new KvResult.Busy()));
  }

  @Test
  void aCommitIsAppliedOnceAndCannotBeAborted() {
    KvReply reply = ((Vote.Yes) group.prepare(part, "a")).findings().then();

    for (VoteCommand command : List.of(new VoteCommand.Commit(part, reply), new VoteCommand.Commit(part, reply), new VoteCommand.Abort(part, false))) {
      assertThat(group.vote(command)).isEqualTo(new Vote.Committed(reply));
    }
    assertThat(((KvReply.Found) group.get("a")).version()).isEqualTo(1);
  }

  @Test
  void aKeyIsCreatedAtTheRevisionOfTheCommitAndNotOfTheVote() {
    KvReply reply = ((Vote.Yes) group.prepare(part, "a")).findings().then();
    group.put("meanwhile", "");
    group.vote(new VoteCommand.Commit(part, reply));
    assertThat(group.createdRevision("a")).isEqualTo(2);
  }

  @Test
  void anAbortFreesTheKeysUnchanged() {
    group.prepare(part, "a");
    group.vote(new VoteCommand.Abort(part, false));

    assertThat(group.get("a")).isEqualTo(new KvReply.NotFound());
    assertThat(group.prepare(rival, "a")).isInstanceOf(Vote.Yes.class);
  }

  @Test
  void aPartVotesNoForeverOnceAResolverHasAskedFirst() {
    group.vote(new VoteCommand.Recover(part));
    assertThat(group.prepare(part, "a")).isInstanceOf(Vote.No.class);

    group.timeMillis = part.deadlineMillis() + 1;
    assertThat(group.prepare(part, "a")).isInstanceOf(Vote.No.class);
  }
}
