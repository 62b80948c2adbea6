package io.flotilla.cluster.register;

import io.flotilla.cluster.register.AcceptorProtocol.Answer;
import io.flotilla.cluster.register.AcceptorProtocol.Question;
import io.flotilla.cluster.register.AcceptorProtocol.Room;
import io.flotilla.cluster.register.RegisterReply.Reason;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Takes one request through its attempts. It uses no clock, random number or actor. The caller passes only answers to the
 * latest question, and carries out each {@link Step}.
 */
final class Proposer {
  sealed interface Step {}

  record Wait() implements Step {}

  /** Asks all acceptors of the attempt's epoch. */
  record Send(Question question) implements Step {}

  /** Asks the same again. Answers to the earlier copies still count. */
  record Repeat(Question question) implements Step {}

  /** Begins another attempt after a pause. */
  record Retry() implements Step {}

  /** Only a sweep gets a {@code tombstone}: the ballot of one that all acceptors have accepted. */
  record Finish(RegisterReply reply, Optional<Ballot> tombstone) implements Step {
    Finish(RegisterReply reply) {
      this(reply, Optional.empty());
    }
  }

  private final RegisterRequest request;
  private final boolean isSweep;
  private final long leastVersion;
  private final NavigableMap<Ballot, RegisterReply> writes = new TreeMap<>();
  private final Map<AcceptorId, Answer.Holds> holdings = new HashMap<>();
  private final Set<AcceptorId> withoutRoom = new HashSet<>();
  private final Set<AcceptorId> accepted = new HashSet<>();
  private RegisterEpoch epoch = RegisterEpoch.NONE;
  private Ballot ballot = Ballot.NONE;
  private Optional<Question> question = Optional.empty();
  private boolean isRepeated;
  private boolean isReading;
  private Optional<Proposal> proposal = Optional.empty();
  private Reason obstacle = Reason.NO_QUORUM;

  /** The request of a sweep is a read that always runs a whole round. */
  Proposer(RegisterRequest request, boolean isSweep, long leastVersion) {
    this.request = request;
    this.isSweep = isSweep;
    this.leastVersion = leastVersion;
  }

  /** Begins an attempt. Its ballot must be above all earlier ones with the same random number. */
  Step begin(RegisterEpoch nextEpoch, Ballot nextBallot) {
    epoch = nextEpoch;
    ballot = nextBallot;
    holdings.clear();
    withoutRoom.clear();
    accepted.clear();
    isReading = request instanceof RegisterRequest.Get && !isSweep;
    return isReading ? send(new Question.Read(request.name())) : prepare();
  }

  private Step prepare() {
    isReading = false;
    holdings.clear();
    return send(new Question.Prepare(request.name(), ballot, isSweep));
  }

  private Step send(Question next) {
    question = Optional.of(next);
    isRepeated = false;
    return new Send(next);
  }

  Step onAnswer(AcceptorId from, Answer answer) {
    return switch (answer) {
      case Answer.Holds holds -> onHolds(from, holds);
      case Answer.Done _ -> onAccepted(from);
      case Answer.Refused(var promised) when promised.equals(ballot) -> onSecondPrepare(from);
      case Answer.Refused _ -> {
        obstacle = Reason.CONTENDED;
        yield endAttempt();
      }
      case Answer.Crowded _ -> {
        noteNoRoom(from, Reason.TOO_MANY_TOMBSTONES);
        yield waitForRoom();
      }
      case Answer.OtherEpoch(var other) -> other.number() > epoch.number() ? endAttempt() : new Wait();
      case Answer.Names _, Answer.Counted _ -> new Wait();
    };
  }

  /** An acceptor answers only the first copy of a Prepare with its content. If that answer is lost, only a new ballot helps. */
  private Step onSecondPrepare(AcceptorId from) {
    return isRepeated && !holdings.containsKey(from) ? new Retry() : new Wait();
  }

  private Step onHolds(AcceptorId from, Answer.Holds holds) {
    holdings.put(from, holds);
    if (!epoch.isQuorum(holdings::containsKey)) {
      return new Wait();
    }
    Answer.Holds highest = Collections.max(holdings.values(), Comparator.comparing(Answer.Holds::accepted));
    RegisterContent latest = highest.content().orElseGet(() -> RegisterContent.fromNothing(epoch.number()));
    if (!isReading) {
      return propose(latest);
    }
    // A content that no quorum has accepted may still be lost, and then a later read would return an older value.
    boolean isChosen = epoch.isQuorum(id -> holdings.containsKey(id) && holdings.get(id).accepted().equals(highest.accepted()));
    return isChosen ? new Finish(Proposal.read(latest)) : prepare();
  }

  /** Even a reply that changes nothing needs an Accept, because it reveals a content that may not be chosen yet. */
  private Step propose(RegisterContent latest) {
    Proposal next = Proposal.of(request, latest, ballot, writes, leastVersion);
    boolean needsRoom = next.isWrite() && next.content().hasValue() && writes.isEmpty();
    if (needsRoom && !hasQuorumWithRoom(latest)) {
      return waitForRoom();
    }
    if (next.isWrite()) {
      writes.put(ballot, next.reply());
    }
    proposal = Optional.of(next);
    return send(new Question.Accept(request.name(), ballot, next.content()));
  }

  private boolean hasQuorumWithRoom(RegisterContent latest) {
    holdings.forEach((id, holds) -> {
      if (holds.room() == Room.DISK_FULL) {
        noteNoRoom(id, Reason.DISKS_FULL);
      } else if (holds.room() == Room.NO_NEW_VALUES && !latest.hasValue()) {
        noteNoRoom(id, Reason.TOO_MANY_NAMES);
      }
    });
    return epoch.isQuorum(id -> holdings.containsKey(id) && !withoutRoom.contains(id));
  }

  private void noteNoRoom(AcceptorId acceptor, Reason reason) {
    withoutRoom.add(acceptor);
    obstacle = reason;
  }

  private Step waitForRoom() {
    return epoch.isQuorum(id -> !withoutRoom.contains(id)) ? new Wait() : giveUp();
  }

  /** A sweep may remove only a tombstone that all acceptors have. Otherwise the value of the last one would return. */
  private Step onAccepted(AcceptorId from) {
    accepted.add(from);
    if (!epoch.isQuorum(accepted::contains)) {
      return new Wait();
    }
    Proposal chosen = proposal.orElseThrow();
    if (!isSweep || chosen.content().hasValue()) {
      return new Finish(chosen.reply());
    }
    return accepted.containsAll(epoch.acceptors()) ? new Finish(chosen.reply(), Optional.of(ballot)) : new Wait();
  }

  /**
   * The latest question has not had enough answers in time. The acceptors may only be syncing, so the attempt goes on if it
   * can still succeed. Otherwise each new ballot would need another sync, and on slow disks no attempt would ever end.
   */
  Step onTimeout(RegisterEpoch latestEpoch) {
    obstacle = withoutRoom.isEmpty() ? Reason.NO_QUORUM : obstacle;
    boolean lacksOnlyAnswers = withoutRoom.isEmpty() && latestEpoch.number() == epoch.number() && !epoch.isQuorum(accepted::contains);
    isRepeated = true;
    return lacksOnlyAnswers ? new Repeat(question.orElseThrow()) : endAttempt();
  }

  /** A sweep may have its quorum already, and only wait for the other acceptors. */
  private Step endAttempt() {
    return epoch.isQuorum(accepted::contains) ? new Finish(proposal.orElseThrow().reply()) : new Retry();
  }

  /** Ends the request without a result. */
  Finish giveUp() {
    return new Finish(writes.isEmpty() ? new RegisterReply.NotApplied(obstacle) : new RegisterReply.OutcomeUnknown());
  }

  RegisterEpoch epoch() {
    return epoch;
  }
}
