package io.flotilla.simulation.scenario.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.Origin;
import io.flotilla.backup.calls.BackupChoice;
import io.flotilla.backup.calls.PartCalls;
import io.flotilla.backup.order.Saving;
import io.flotilla.backup.save.ClusterParts;
import io.flotilla.backup.save.NodeBackups;
import io.flotilla.cluster.backup.BackupNotesClient;
import io.flotilla.cluster.node.BackupPart;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.files.FileBackups;
import io.flotilla.files.PieceLists;
import io.flotilla.files.namespace.Piece;
import io.flotilla.kv.move.ShardAdmin;
import io.flotilla.simulation.world.Node;
import io.flotilla.work.CommandFailedException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** Does what the routes of a backup's file, its parts and its pieces do. */
record SimulatedPartCalls(FullCluster home, SimulatedCommand command) implements PartCalls {
  private static final Duration RENEWAL = Duration.ofMillis(750);

  /** The connection through which a node sends its file. */
  private final class Connection extends InputStream {
    private final Node node;
    private final int incarnation;
    private final Saving file;
    private InputStream piece = InputStream.nullInputStream();

    Connection(Node node, Saving file) {
      this.node = node;
      this.incarnation = node.incarnation();
      this.file = file;
    }

    @Override
    public int read() throws IOException {
      while (piece.available() == 0) {
        command.step();
        Optional<Optional<byte[]>> next = node.incarnation() == incarnation ? home.await(home.send(node, _ -> file.next())) : Optional.empty();
        if (next.orElseThrow(() -> new IOException("the connection has broken")).isEmpty()) {
          return -1;
        }
        piece = new ByteArrayInputStream(next.get().get());
      }
      return piece.read();
    }

    /** The inherited method would hide a failure after the first byte. */
    @Override
    public int read(byte[] target, int from, int length) throws IOException {
      int first = read();
      target[from] = (byte) first;
      return first < 0 ? -1 : 1 + piece.readNBytes(target, from + 1, length - 1);
    }

    /** The node notices this after a kill too. */
    @Override
    public void close() {
      file.close();
    }
  }

  @Override
  public Cluster cluster() {
    return command.call(node -> ClusterParts.of(node.context()).survey()
        .thenApply(parts -> new Cluster("simulated", new TreeMap<>(parts))));
  }

  @Override
  public InputStream download(String id, BackupChoice choice) {
    command.step();
    Node node = home.anyOf(home.nodes);
    return new Connection(node, home.await(home.send(node, started -> {
      NodeContext context = started.context();
      NodeBackups backups = new NodeBackups(
          new NodeBackups.Platform(context.groups(), context.time(), home::now, context::newRandom, "simulated",
              () -> Origin.UNKNOWN, Runnable::run),
          ClusterParts.of(context), SimulatedTreeCalls.LIMITS);
      return backups.plan(choice).thenCompose(plan -> backups.begin(uuidOf(id), plan));
    })).orElseThrow(() -> new CommandFailedException("the backup has not begun")));
  }

  @Override
  public Pin keepPin(String id) {
    CompletableFuture<Void> closed = new CompletableFuture<>();
    home.world.kernel().go("pin", () -> {
      while (command.isAlive() && !closed.isDone()) {
        var _ = home.send(onFiles(backups -> backups.renew(uuidOf(id))));
        home.world.advance(RENEWAL);
      }
    });
    return () -> {
      closed.complete(null);
      command.step();
      var _ = home.send(onFiles(backups -> backups.end(uuidOf(id))));
    };
  }

  /** The bytes may be gone, if the pin has ended during a fault. */
  @Override
  public byte[] bytesOf(List<Piece> slices) {
    command.step();
    return home.await(home.send(node -> home.files.on(node.id(), service -> service.backups().bytesOf(slices))))
        .orElseThrow(() -> new CommandFailedException("the bytes cannot be read"));
  }

  @Override
  public void noteBackup(BackupHeader header) {
    command.call(node -> notesAt(node).noteBackup(header.time(), header.lacks()));
  }

  @Override
  public Loaded load(String part, String backup, long after, List<byte[]> records, boolean isLast) {
    BackupPart.Loaded loaded = command.call(node -> ClusterParts.of(node.context()).named(part)
        .load(new BackupPart.Load(uuidOf(backup), after, records, isLast, ShardAdmin.unusedRevision(home.now()))));
    command.reached(part + (loaded.isDone() ? " loaded" : " begun"), loaded);
    return new Loaded(loaded.records(), loaded.isDone(),
        loaded.missing().stream().flatMap(piece -> PieceLists.read(piece).stream()).toList());
  }

  @Override
  public void storePieces(String backup, byte[] body) {
    command.call(onFiles(backups -> backups.store(uuidOf(backup), PieceLists.readWithBytes(body))));
  }

  @Override
  public void open() {
    command.call(node -> notesAt(node).noteRestore().thenApply(notes -> {
      node.context().admission().open();
      return notes;
    }));
  }

  private Function<FullCluster.Started, CompletionStage<Boolean>> onFiles(Consumer<FileBackups> work) {
    return node -> home.files.on(node.id(), service -> {
      work.accept(service.backups());
      return true;
    });
  }

  private static BackupNotesClient notesAt(FullCluster.Started node) {
    return new BackupNotesClient(node.context().groups());
  }

  private static UUID uuidOf(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8));
  }
}
