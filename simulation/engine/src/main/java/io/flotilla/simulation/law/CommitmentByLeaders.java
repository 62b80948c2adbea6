package io.flotilla.simulation.law;

import io.flotilla.raft.EntryLog;
import io.flotilla.raft.Input;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import java.util.HashMap;
import java.util.Map;

/**
 * Only leaders decide what is committed. Followers learn it from them: "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index
 * of last new entry)" (Figure 2, AppendEntries, step 5). So a follower commits only what a leader has committed. A read index
 * and a commit notice count like leaderCommit, also for entries that arrive later.
 *
 * <p>The one exception is an offer of the follower's current term. It commits entries of that term that are on the follower's disk.
 * It also lets leaderCommit count up to the offered entry.
 */
public final class CommitmentByLeaders implements Law {
  private record Following(PeerId follower, long term) {}

  private final Map<Following, Long> offeredIndexes = new HashMap<>();
  private final Map<Long, Long> termsByIndex = new HashMap<>();
  private final Map<PeerId, Long> noticedIndexes = new HashMap<>();

  @Override
  public void stepped(Stepped stepped) {
    RaftState before = stepped.before();
    RaftState after = stepped.after();
    if (stepped.input() instanceof Input.Received(var message) && SoundOffers.offeredBy(message) > 0) {
      offeredIndexes.merge(new Following(stepped.peer(), message.term()), SoundOffers.offeredBy(message), Math::max);
    }
    if (stepped.input() instanceof Input.Received(RaftMessage.ReadIndex answer)) {
      onNoticed(stepped, answer.term(), answer.commitIndex());
    } else if (stepped.input() instanceof Input.Received(RaftMessage.CommitNotice notice)) {
      onNoticed(stepped, notice.term(), notice.commitIndex());
    }
    if (after.commitIndex() == before.commitIndex()) {
      return;
    }
    if (stepped.received().isPresent() && stepped.received().get() instanceof RaftMessage.AppendEntries append) {
      long leaderCommit = Math.max(append.leaderCommit(), noticedIndexes.getOrDefault(stepped.peer(), 0L));
      long offered = offeredIndexes.getOrDefault(new Following(stepped.peer(), append.term()), 0L);
      long proven = Math.min(leaderCommit, Math.max(offered, append.prevLogIndex() + append.entries().size()));
      Law.require(after.commitIndex() <= proven, "Commitment by leaders: %s commits up to %d because of %s, which proves only up to %d",
          stepped.peer(), after.commitIndex(), append, proven);
    }
    // C_new may remove the leader that commits it.
    boolean decides = before.role() instanceof Role.Leader || after.role() instanceof Role.Leader || usesOffer(stepped);
    EntryLog log = after.log();
    for (long index = Math.max(before.commitIndex() + 1, log.baseIndex()); index <= after.commitIndex(); index++) {
      long term = log.termAt(index);
      if (decides) {
        termsByIndex.put(index, term);
      } else {
        Law.require(termsByIndex.getOrDefault(index, 0L) == term,
            "Commitment by leaders: %s commits entry %d of term %d, but the leaders committed the one of term %d",
            stepped.peer(), index, term, termsByIndex.getOrDefault(index, 0L));
      }
    }
  }

  private boolean usesOffer(Stepped stepped) {
    long index = stepped.after().commitIndex();
    long term = stepped.after().currentTerm();
    return index <= offeredIndexes.getOrDefault(new Following(stepped.peer(), term), 0L) && stepped.durable().log().matches(index, term);
  }

  private void onNoticed(Stepped stepped, long term, long index) {
    noticedIndexes.merge(stepped.peer(), index, Math::max);
    Law.require(termsByIndex.getOrDefault(index, 0L) == term,
        "Commitment by leaders: %s is told that entry %d of term %d is committed, but it is not", stepped.peer(), index, term);
    Law.require(stepped.after().commitIndex() <= Math.max(index, stepped.before().commitIndex()) || usesOffer(stepped),
        "Commitment by leaders: %s commits up to %d because of %s", stepped.peer(), stepped.after().commitIndex(), stepped.input());
  }
}
