package io.flotilla.cluster.backup;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.client.LevelClient;
import io.flotilla.cluster.node.BackupPart;
import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.raft.machine.SectionedStateMachine;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Reads and changes the {@link BackupNotes}. Results fail with a {@link PartRefusal} unless they succeed. Thread-safe. */
public final class BackupNotesClient {
  private static final Duration LIMIT = Duration.ofSeconds(3);

  private final GroupClient groups;

  public BackupNotesClient(GroupClient groups) {
    this.groups = groups;
  }

  /** Refuses a cluster below the level of parts. */
  public CompletionStage<Void> requireLevel() {
    return new LevelClient(groups).read(Registry.META).thenAccept(known -> {
      int level = known.orElseThrow(BackupNotesClient::silence);
      if (level < BackupPart.LEVEL) {
        throw PartRefusal.lasting("this needs level %d, but the cluster is at level %d; run: flotilla upgrade finish"
            .formatted(BackupPart.LEVEL, level));
      }
    });
  }

  public CompletionStage<BackupNotes> read() {
    return send(GroupRequest.Kind.QUERY, new byte[0]);
  }

  public CompletionStage<BackupNotes> noteBackup(Instant time) {
    return add(new BackupNotes(Optional.of(time.toEpochMilli()), false));
  }

  public CompletionStage<BackupNotes> noteRestore() {
    return add(new BackupNotes(Optional.empty(), true));
  }

  private CompletionStage<BackupNotes> add(BackupNotes news) {
    return send(GroupRequest.Kind.RECLAIMING_COMMAND, BackupNotes.CODEC.encode(news));
  }

  /** Below the level, the registry would get the request. */
  private CompletionStage<BackupNotes> send(GroupRequest.Kind kind, byte[] payload) {
    byte[] tagged = SectionedStateMachine.tagged(BackupNotesMachine.TAG, payload);
    return requireLevel().thenCompose(_ -> groups.send(new GroupRequest(Registry.META, kind, tagged, LIMIT, true)))
        .thenApply(reply -> {
          if (reply instanceof GroupReply.Answered(var result)) {
            return BackupNotes.CODEC.decodeTrusted(result);
          }
          throw silence();
        });
  }

  private static PartRefusal silence() {
    return PartRefusal.temporary("the group meta does not reply in time; it may have no majority");
  }
}
