package io.flotilla.cluster.backup;

import io.flotilla.cluster.Background;
import io.flotilla.cluster.machines.MachinePart;
import io.flotilla.cluster.node.BackupPart;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.raft.machine.StateMachine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Backups on a node: the notes in {@code meta}, the wait for a restore, and the parts of applications' state machines. */
public final class BackupService implements Service {
  private static final Logger LOG = LoggerFactory.getLogger(BackupService.class);
  private static final Duration ASK_AGAIN = Duration.ofMillis(250);

  private final NodeContext node;
  private final BackupNotesClient notes;

  /**
   * Start it before all other services. With {@code awaitsRestore}, the node serves no client until a restore has
   * ended.
   */
  public BackupService(NodeContext node, boolean awaitsRestore) {
    this.node = node;
    this.notes = new BackupNotesClient(node.groups());
    if (awaitsRestore) {
      LOG.info("This node serves no clients until it has learnt that a restore has completed");
      node.admission().close();
      awaitRestore();
    }
  }

  private void awaitRestore() {
    var restored = node.time().repeat(() -> notes.read().exceptionally(_ -> BackupNotes.NONE), ASK_AGAIN, known -> !known.isRestored());
    Background.watch("The wait for a restore", restored.thenRun(() -> {
      LOG.info("The restore has completed, so this node serves clients");
      node.admission().open();
    }));
  }

  public BackupNotesClient notes() {
    return notes;
  }

  @Override
  public Map<Byte, Supplier<StateMachine>> sections() {
    return Map.of(MetaSection.BACKUP_NOTES.tag(), BackupNotesMachine::new, MetaSection.PARTIAL_BACKUP.tag(), PartialBackupMachine::new);
  }

  /** A node needs no code of a machine to save it. */
  @Override
  public List<BackupPart> parts() {
    return MachinePart.allIn(node);
  }
}
