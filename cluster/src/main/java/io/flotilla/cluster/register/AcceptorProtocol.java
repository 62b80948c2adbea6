package io.flotilla.cluster.register;

import io.flotilla.codec.Since;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages between proposers and acceptors. They may be lost, repeated or late. */
public sealed interface AcceptorProtocol {
  /** The name of a node's acceptor under the user guardian. */
  String NAME = "register-acceptor";

  /** Brings the acceptor to this epoch, unless it has a higher one. The reply has the same {@code id}. */
  @Since(2)
  record Ask(long id, RegisterEpoch epoch, Question question, ActorRef<Reply> replyTo) implements AcceptorProtocol {}

  /** Is sent only when all that it says is durable. */
  @Since(2)
  record Reply(long id, AcceptorId from, Answer answer) implements AcceptorProtocol {}

  sealed interface Question {
    /** Asks for {@link Answer.Holds}, without a promise. */
    record Read(String name) implements Question {}

    /** Asks for a promise, and for {@link Answer.Holds}. The limit of names does not apply to a sweep. */
    record Prepare(String name, Ballot ballot, boolean isSweep) implements Question {}

    record Accept(String name, Ballot ballot, RegisterContent content) implements Question {}

    /** Asks for a page of {@link Answer.Names}. */
    record ListNames(String after) implements Question {}

    record Count() implements Question {}

    /** Removes each of these tombstones, if its ballot is still the promise. */
    record Forget(SortedMap<String, Ballot> tombstones) implements Question {}
  }

  sealed interface Answer {
    /** {@code content} is empty if the acceptor has accepted nothing. */
    record Holds(Ballot accepted, Optional<RegisterContent> content, Room room) implements Answer {}

    record Done() implements Answer {}

    record Refused(Ballot promised) implements Answer {}

    /** The acceptor has too many names to promise anything for another one. */
    record Crowded() implements Answer {}

    /** The node has a higher epoch, or is no acceptor in that of the question. */
    record OtherEpoch(RegisterEpoch epoch) implements Answer {}

    /** In ascending order. */
    record Names(List<ListedName> names, boolean hasMore) implements Answer {}

    record Counted(int withoutValue) implements Answer {}
  }

  record ListedName(String name, Ballot accepted, boolean hasValue) {}

  /** The proposer checks the room before it sends a value. If acceptors refused the value, the outcome would be unknown. */
  enum Room { ENOUGH, NO_NEW_VALUES, DISK_FULL }
}
