package io.flotilla.cluster.register;

import io.flotilla.cluster.node.NodeContext;
import io.flotilla.persistence.StreamedSnapshot;
import io.flotilla.raft.actor.RaftGroupSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.DeleteMessagesFailure;
import org.apache.pekko.persistence.DeleteSnapshotsFailure;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.SnapshotOffer;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an {@link Acceptor} on disk. One batch of changes is written at a time, and each answer waits until all changes
 * before it are durable. Otherwise a restarted acceptor could break a promise.
 *
 * <p>This is a classic persistent actor, because a typed one takes no questions while it writes an event or a snapshot.
 */
final class AcceptorActor extends AbstractPersistentActor {
  private record Waiting(ActorRef<AcceptorProtocol.Reply> replyTo, AcceptorProtocol.Reply reply) {
    void send() {
      replyTo.tell(reply);
    }
  }

  private static final Logger LOG = LoggerFactory.getLogger(AcceptorActor.class);
  /** While the disk stalls, further questions are dropped like lost messages. The other acceptors answer them. */
  private static final int MAX_WAITING = 4096;
  /** On a full disk, snapshots come this many times as often, because only they free the space of deleted values. */
  private static final int FULL_DISK_FACTOR = 32;
  private static final SupervisorStrategy RESTART =
      SupervisorStrategy.restartWithBackoff(Duration.ofMillis(500), Duration.ofSeconds(10), 0).withStashCapacity(1)
          .withLoggingEnabled(false); // Pekko logs the failure of the journal itself.

  private final NodeContext node;
  private final RegisterLimits limits;
  private final RegisterEvents events;
  private final Acceptor acceptor;
  private final List<Waiting> waiting = new ArrayList<>();
  private Optional<String> folderId = Optional.empty();
  private boolean isWriting;
  private long changesSinceSnapshot;

  private AcceptorActor(NodeContext node, RegisterLimits limits, RegisterEvents events) {
    this.node = node;
    this.limits = limits;
    this.events = events;
    this.acceptor = new Acceptor(limits);
  }

  /** The persistent actor stops when the journal fails. Its parent then starts another one, which reads the disk again. */
  static Behavior<AcceptorProtocol.Ask> create(NodeContext node, RegisterLimits limits, RegisterEvents events) {
    return Behaviors.supervise(Behaviors.<AcceptorProtocol.Ask>setup(context -> {
      Props props = Props.create(AcceptorActor.class, () -> new AcceptorActor(node, limits, events));
      ActorRef<AcceptorProtocol.Ask> persistent =
          Adapter.toTyped(Adapter.actorOf(context, props.withDispatcher(RaftGroupSettings.DISPATCHER)));
      context.watch(persistent);
      return Behaviors.receiveMessage(ask -> {
        persistent.tell(ask);
        return Behaviors.same();
      });
    })).onFailure(RESTART);
  }

  @Override
  public String persistenceId() {
    return RegisterService.persistenceIdOf(node.self().id());
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder()
        .match(SnapshotOffer.class, offer -> AcceptorSnapshot.restore((StreamedSnapshot) offer.snapshot(), acceptor))
        .match(AcceptorChange.Batch.class, batch -> {
          batch.changes().forEach(acceptor::apply);
          changesSinceSnapshot += batch.changes().size();
        })
        .match(RecoveryCompleted.class, _ -> events.stored(acceptor.names()))
        .build();
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(AcceptorProtocol.Ask.class, this::onAsk)
        .match(SaveSnapshotSuccess.class, saved -> deleteUpTo(saved.metadata().sequenceNr()))
        .match(SaveSnapshotFailure.class, failure -> logNotShortened(failure.cause()))
        .match(DeleteMessagesFailure.class, failure -> logNotShortened(failure.cause()))
        .match(DeleteSnapshotsFailure.class, failure -> logNotShortened(failure.cause()))
        .matchAny(_ -> { })
        .build();
  }

  private void onAsk(AcceptorProtocol.Ask ask) {
    folderId = folderId.or(node::folderId);
    if (folderId.isPresent() && waiting.size() < MAX_WAITING) {
      waiting.add(new Waiting(ask.replyTo(), acceptor.answer(ask, node.self().id(), folderId.get(), node.hasRoom())));
      maybeWrite();
    }
  }

  private void maybeWrite() {
    if (isWriting) {
      return;
    }
    List<Waiting> answers = List.copyOf(waiting);
    waiting.clear();
    List<AcceptorChange> changes = acceptor.takeChanges();
    if (changes.isEmpty()) {
      answers.forEach(Waiting::send);
      return;
    }
    isWriting = true;
    Optional<StreamedSnapshot> snapshot = maybeSnapshot(changes);
    persistAsync(new AcceptorChange.Batch(changes), _ -> {
      isWriting = false;
      events.stored(acceptor.names());
      answers.forEach(Waiting::send);
      snapshot.ifPresent(this::saveSnapshot);
      maybeWrite();
    });
  }

  /** Is taken before the write, while the table has no later changes. That of a node that has left frees its disk. */
  private Optional<StreamedSnapshot> maybeSnapshot(List<AcceptorChange> changes) {
    changesSinceSnapshot += changes.size();
    long usualChanges = Math.max(limits.snapshotAfter(), 2L * acceptor.names());
    boolean isDue = changesSinceSnapshot >= (node.hasRoom() ? usualChanges : usualChanges / FULL_DISK_FACTOR);
    if (!isDue && !changes.contains(new AcceptorChange.Emptied())) {
      return Optional.empty();
    }
    changesSinceSnapshot = 0;
    return Optional.of(AcceptorSnapshot.of(acceptor));
  }

  private void deleteUpTo(long snapshotSequenceNr) {
    deleteMessages(snapshotSequenceNr);
    deleteSnapshots(SnapshotSelectionCriteria.create(snapshotSequenceNr - 1, Long.MAX_VALUE));
  }

  private void logNotShortened(Throwable cause) {
    LOG.warn("{} could not shorten the journal of its registers, and will try again: {}", node.self().id(), cause.toString());
  }

  /** The table is ahead of the disk now, so it must not answer any more. */
  @Override
  public void onPersistRejected(Throwable cause, Object event, long sequenceNr) {
    LOG.error("{}: the journal of the registers rejected event {}", node.self().id(), sequenceNr, cause);
    getContext().stop(getSelf());
  }
}
