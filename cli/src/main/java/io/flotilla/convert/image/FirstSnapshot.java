package io.flotilla.convert.image;

import io.flotilla.persistence.SnapshotContent;
import io.flotilla.persistence.StreamedSnapshot;
import io.flotilla.raft.Membership;
import io.flotilla.raft.actor.RaftLogEvent;
import io.flotilla.raft.actor.SnapshotHeader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SaveSnapshotSuccess;

/**
 * Gives a new replica a snapshot at index 1 of term 1. All voters of the group get the same one, so each of them can
 * be elected, and no data has to be sent when the cluster starts.
 */
final class FirstSnapshot extends AbstractPersistentActor {
  private final String persistenceId;
  private final Membership membership;
  private final SnapshotContent content;
  private final CompletableFuture<Void> saved;

  private FirstSnapshot(String persistenceId, Membership membership, SnapshotContent content,
      CompletableFuture<Void> saved) {
    this.persistenceId = persistenceId;
    this.membership = membership;
    this.content = content;
    this.saved = saved;
  }

  /** The result is completed once the snapshot is durable. */
  static CompletableFuture<Void> save(ActorSystem system, String persistenceId, Membership membership,
      SnapshotContent content) {
    CompletableFuture<Void> saved = new CompletableFuture<>();
    system.actorOf(Props.create(FirstSnapshot.class, () -> new FirstSnapshot(persistenceId, membership, content, saved)));
    return saved;
  }

  @Override
  public String persistenceId() {
    return persistenceId;
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder().match(RecoveryCompleted.class, _ -> write()).build();
  }

  private void write() {
    SnapshotHeader header = new SnapshotHeader(1, Optional.empty(), 1, 1, membership, 0, List.of());
    persist(new RaftLogEvent.Bootstrapped(membership), _ -> saveSnapshot(new StreamedSnapshot(header, content)));
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(SaveSnapshotSuccess.class, _ -> saved.complete(null))
        .match(SaveSnapshotFailure.class, failure -> saved.completeExceptionally(failure.cause()))
        .build();
  }

  @Override
  public void onPersistFailure(Throwable cause, Object event, long sequenceNr) {
    saved.completeExceptionally(cause);
  }

  @Override
  public void onPersistRejected(Throwable cause, Object event, long sequenceNr) {
    saved.completeExceptionally(cause);
  }

  @Override
  public void postStop() throws Exception {
    saved.completeExceptionally(new IllegalStateException("the writer of " + persistenceId + " has stopped"));
    super.postStop();
  }
}
