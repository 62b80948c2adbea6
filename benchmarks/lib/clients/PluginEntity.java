import java.util.concurrent.CompletableFuture;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.DeleteSnapshotsSuccess;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;

/**
 * Recovers, takes one step after the other, and stops. A step is a letter: P persists an event, S saves a snapshot, E deletes all events,
 * O deletes the older snapshots, and A all of them.
 */
public final class PluginEntity extends AbstractPersistentActor {
  private static final byte[] PAYLOAD = new byte[100];
  private static final String BEGIN = "begin";

  private final String id;
  private final String steps;
  private final CompletableFuture<Void> stopped;
  private int taken;

  PluginEntity(String id, String steps, CompletableFuture<Void> stopped) {
    this.id = id;
    this.steps = steps;
    this.stopped = stopped;
  }

  @Override
  public String persistenceId() {
    return id;
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder().match(RecoveryCompleted.class, _ -> self().tell(BEGIN, self())).matchAny(_ -> { }).build();
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .matchEquals(BEGIN, _ -> step())
        .match(SaveSnapshotSuccess.class, _ -> step())
        .match(DeleteMessagesSuccess.class, _ -> step())
        .match(DeleteSnapshotsSuccess.class, _ -> step())
        .matchAny(failure -> stopped.completeExceptionally(new IllegalStateException(id + " has received " + failure)))
        .build();
  }

  private void step() {
    if (taken++ == steps.length()) {
      getContext().stop(self());
      return;
    }
    switch (steps.charAt(taken - 1)) {
      case 'P' -> persist(PAYLOAD, _ -> step());
      case 'S' -> saveSnapshot(PAYLOAD);
      case 'E' -> deleteMessages(lastSequenceNr());
      case 'O' -> deleteSnapshots(SnapshotSelectionCriteria.create(lastSequenceNr() - 1, Long.MAX_VALUE));
      case 'A' -> deleteSnapshots(SnapshotSelectionCriteria.latest());
      default -> throw new IllegalArgumentException(steps);
    }
  }

  @Override
  public void postStop() {
    if (taken > steps.length()) {
      stopped.complete(null);
    } else {
      stopped.completeExceptionally(new IllegalStateException(id + " has stopped early"));
    }
  }
}
