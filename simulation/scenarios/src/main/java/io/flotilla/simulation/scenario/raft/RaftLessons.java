package io.flotilla.simulation.scenario.raft;

import io.flotilla.raft.PeerId;
import io.flotilla.raft.Progress;
import io.flotilla.raft.Role;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.raft.RecordingMachine;
import io.flotilla.simulation.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** One {@link Lesson} for each of Raft's mutants in {@code docs/course.md}. The mutant's file names it as its {@code lesson}. */
public final class RaftLessons {
  /** Enough for a few round trips. */
  private static final Duration A_MOMENT = Duration.ofMillis(60);
  /** A restarted server ignores vote requests for the shortest election timeout. */
  private static final Duration UNTIL_IT_VOTES = Duration.ofMillis(360);
  /** So that a new leader replicates an old entry separately from its own first one. */
  private static final String SINGLE_ENTRIES = "flotilla.raft.max-append-entries = 1";
  private static final String SHORT_LOG = "flotilla.raft { snapshot-after-entries = 3, log-cache-size = 0 }";
  /** The log then ends two entries after its second snapshot. */
  private static final int WRITES = 7;
  /** Longer than the leader waits before it retransmits. */
  private static final Duration LATE = Duration.ofMillis(520);

  private RaftLessons() {}

  public static List<Scenario> all() {
    return List.of(
        Lesson.of("BR1", "SecondVote", "", RaftLessons::secondVote),
        Lesson.of("BR2", "OldEntryOnAMajority", SINGLE_ENTRIES, RaftLessons::oldEntryOnAMajority),
        Lesson.of("BR3", "SecondVoteAfterRestart", "", RaftLessons::secondVoteAfterRestart),
        Lesson.of("BR4", "SnapshotAndLateAppends", SHORT_LOG, RaftLessons::snapshotAndLateAppends),
        Lesson.of("BR5", "ReadAtTheOldLeader", "", RaftLessons::readAtTheOldLeader),
        Lesson.of("BR6", "ReadAfterAFollowersCommit", "", RaftLessons::readAfterFollowersCommit));
  }

  /** Two candidates of one term. One stalled before it asked for votes, and the voter has voted for the other (§5.2). */
  private record Election(Lesson lesson, PeerId stalled, PeerId winner, PeerId voter, long term) {
    static Election stage(Lesson lesson) {
      Simulation group = lesson.group();
      lesson.await("a server campaigns", () -> candidate(group).isPresent());
      PeerId stalled = candidate(group).orElseThrow();
      group.node(stalled).pause();
      group.disconnect(stalled);
      PeerId winner = lesson.awaitLeader(lesson.allBut(stalled), 0);
      group.disconnect(winner);   // otherwise the voter would hear from a leader, and ignore all candidates
      return new Election(lesson, stalled, winner, lesson.allBut(stalled, winner).getFirst(), group.term(winner));
    }

    private static Optional<PeerId> candidate(Simulation group) {
      return group.peers().stream().filter(peer -> group.term(peer) > 0).findFirst();
    }

    /** The stalled candidate's request reaches the voter after this delay. */
    void askAgain(Duration delay, String cause) {
      Simulation group = lesson.group();
      lesson.delayRequests(stalled, voter, delay);
      group.reconnect(stalled);
      group.node(stalled).resume();
      lesson.failIf(() -> leadsTheTerm(winner) && leadsTheTerm(stalled), delay.plus(A_MOMENT), "ElectionSafety",
          "%s and %s are both leaders in term %d, because %s %s.".formatted(winner, stalled, term, voter, cause));
    }

    private boolean leadsTheTerm(PeerId peer) {
      return lesson.group().leaders().contains(peer) && lesson.group().term(peer) == term;
    }
  }

  private static void secondVote(Lesson lesson) {
    Election election = Election.stage(lesson);
    lesson.cue("%s has voted for %s in term %d. Now %s, a stalled candidate of the same term, asks for its vote. %1$s must refuse.",
        election.voter(), election.winner(), election.term(), election.stalled());
    election.askAgain(Lesson.LATENCY, "voted for both");
  }

  private static void secondVoteAfterRestart(Lesson lesson) {
    Election election = Election.stage(lesson);
    lesson.cue("%s has voted for %s in term %d, and restarts. Then %s, a stalled candidate of the same term, asks for its vote. "
        + "%1$s must remember that it has voted.", election.voter(), election.winner(), election.term(), election.stalled());
    lesson.group().crash(election.voter());
    lesson.group().restart(election.voter());
    election.askAgain(UNTIL_IT_VOTES, "forgot its vote when it restarted, and voted again");
  }

  /** Figure 8 of the paper, with three servers. */
  private static void oldEntryOnAMajority(Lesson lesson) {
    Simulation group = lesson.group();
    PeerId first = lesson.awaitFirstLeader();
    group.disconnect(first);
    long index = lesson.state(first).log().lastIndex() + 1;
    long oldTerm = group.term(first);
    CompletionStage<Reply> _ = group.client().submit(first, Lesson.command("x=1"));
    PeerId rival = lesson.awaitLeader(lesson.allBut(first), oldTerm);   // it appends its own entry at the same index
    PeerId third = lesson.allBut(first, rival).getFirst();
    group.disconnect(rival);
    group.reconnect(first);
    PeerId _ = lesson.awaitLeader(List.of(first), group.term(rival));
    lesson.cue("%s leads again, and copies entry %d from term %d to %s. It must not commit that entry yet: "
        + "%s has a newer entry %2$d, and can still win an election.", first, index, oldTerm, third, rival);
    lesson.await("a majority has the old entry",
        () -> progress(lesson, first, third).filter(known -> known.matchIndex() >= index).isPresent());
    group.disconnect(first);
    group.reconnect(rival);
    lesson.await("the old entry is overwritten", () -> lesson.state(third).log().lastTerm() > oldTerm);
    boolean wasCommitted = lesson.state(first).commitIndex() >= index && lesson.state(first).log().matches(index, oldTerm);
    lesson.failIf(() -> wasCommitted && !lesson.state(third).log().matches(index, oldTerm),
        Duration.ZERO, "LeaderCompleteness",
        "A committed write is lost: %s committed x=1 as entry %d, but the new leader %s has overwritten that entry on %s."
            .formatted(first, index, rival, third));
  }

  /** The follower pauses, so that it handles the late appends while it is still storing the snapshot (Figure 13). */
  private static void snapshotAndLateAppends(Lesson lesson) {
    Simulation group = lesson.group();
    PeerId leader = lesson.awaitFirstLeader();
    PeerId follower = lesson.allBut(leader).getFirst();
    lesson.await("the follower is in sync", () -> progress(lesson, leader, follower).filter(known -> known.matchIndex() > 0).isPresent());
    lesson.delayRequests(leader, follower, LATE);
    for (int value = 1; value <= WRITES; value++) {
      Reply _ = await(lesson, group.client().submit(leader, Lesson.command("x=" + value)));
    }
    long lastArrivalNanos = group.world().nowNanos() + LATE.toNanos();
    lesson.delayRequests(leader, follower, Lesson.LATENCY);
    lesson.await("the leader sends a snapshot", () -> progress(lesson, leader, follower)
        .filter(known -> known.mode() instanceof Progress.Mode.Snapshotting).isPresent());
    group.node(follower).pause();
    group.advance(Duration.ofNanos(Math.max(0, lastArrivalNanos - group.world().nowNanos())));
    long snapshotIndex = lesson.state(leader).snapshotIndex();
    lesson.cue("%s resumes. It receives a snapshot up to entry %d, and then delayed appends that commit later entries. "
        + "It must discard the snapshot.", follower, snapshotIndex);
    group.node(follower).resume();
    lesson.await("the follower applies the late entries", () -> lesson.state(follower).lastApplied() > snapshotIndex);
    long appliedWrites = group.watch().appliedPosition(follower);
    int incarnation = group.node(follower).incarnation();   // a restart also resets the state machine, but does no harm
    lesson.failIf(() -> group.watch().appliedPosition(follower) < appliedWrites && group.node(follower).incarnation() == incarnation,
        A_MOMENT, "SnapshotsInOrder",
        "%s has lost writes that it had already applied: the old snapshot has reset its state machine to entry %d."
            .formatted(follower, snapshotIndex));
  }

  /** The old leader is partitioned from its followers, but the client still reaches it (§8). */
  private static void readAtTheOldLeader(Lesson lesson) {
    Simulation group = lesson.group();
    PeerId former = lesson.awaitFirstLeader();
    Reply _ = await(lesson, group.client().propose(former, Lesson.command("x=1")));
    long oldIndex = lesson.state(former).commitIndex();
    Sides.split(group, List.of(former), lesson.allBut(former));
    PeerId successor = lesson.awaitLeader(lesson.allBut(former), group.term(former));
    Reply written = await(lesson, group.client().propose(successor, Lesson.command("x=2")));
    lesson.cue("The new leader %s has acknowledged x=2. Now the client reads from %s, which is partitioned and still acts as leader. "
        + "%2$s must not respond with its old value.", successor, former);
    CompletableFuture<Reply> read = group.client().read(former).toCompletableFuture();
    lesson.failIf(() -> written instanceof Reply.Applied && sees(read, oldIndex), A_MOMENT, "LinearizableReads",
        "The client reads the stale value x=1 from the old leader %s, although the new leader %s has already acknowledged x=2."
            .formatted(former, successor));
  }

  /** The leader gets no acknowledgement for an entry that it has offered. The third server lacks it, but confirms the leadership. */
  private static void readAfterFollowersCommit(Lesson lesson) {
    Simulation group = lesson.group();
    PeerId leader = lesson.awaitFirstLeader();
    PeerId follower = lesson.allBut(leader).getFirst();
    PeerId third = lesson.allBut(leader).getLast();
    Reply _ = await(lesson, group.client().propose(leader, Lesson.command("x=1")));
    long oldIndex = lesson.state(leader).commitIndex();
    group.disconnect(third);
    Reply written = await(lesson, group.client().proposeFrom(follower, leader, Lesson.command("x=2")));
    group.disconnect(follower);
    group.reconnect(third);
    lesson.cue("The follower %s has committed x=2 and answered its client, but its acknowledgement will not reach the leader %s. "
        + "Now a client reads from %2$s, which must wait until it has committed the entry that it offered.", follower, leader);
    CompletableFuture<Reply> read = group.client().read(leader).toCompletableFuture();
    lesson.failIf(() -> written instanceof Reply.Applied && sees(read, oldIndex), A_MOMENT, "LinearizableReads",
        "The client reads the stale value x=1 from the leader %s, although the follower %s has already acknowledged x=2."
            .formatted(leader, follower));
  }

  private static boolean sees(CompletableFuture<Reply> read, long index) {
    return read.getNow(null) instanceof Reply.Answered(_, byte[] result) && RecordingMachine.indexIn(result) == index;
  }

  private static Reply await(Lesson lesson, CompletionStage<Reply> request) {
    CompletableFuture<Reply> reply = request.toCompletableFuture();
    lesson.await("the client gets a response", reply::isDone);
    return reply.join();
  }

  private static Optional<Progress> progress(Lesson lesson, PeerId leader, PeerId follower) {
    return lesson.state(leader).role() instanceof Role.Leader role ? Optional.of(role.followers().get(follower)) : Optional.empty();
  }
}
