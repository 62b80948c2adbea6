package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.backup.BackupNotes;
import io.flotilla.cluster.backup.BackupService;
import io.flotilla.cluster.backup.PartialBackup;
import io.flotilla.cluster.machines.MachineClient;
import io.flotilla.cluster.machines.MachineService;
import io.flotilla.cluster.node.BackupPart;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Saves an application's machine, and restores it as another one, on nodes that are closed until then. */
final class MachineBackup {
  private static final String LAW = "Restored machine";
  private static final String CLOSED = "Closed until restored";
  private static final String LAST_BACKUP = "Last backup";
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Duration LONG = Duration.ofSeconds(20);
  private static final long UNUSED_INDEX = 1_000_000;
  private static final UUID ID = new UUID(0, 1);

  /** What the machine has seen with a command. */
  private record Seen(long count, long index, long timeMillis) {}

  /** Counts its commands. Once it has any, a distant alarm keeps its time running. */
  private static final class Counter implements StateMachine {
    private long count;

    @Override
    public byte[] apply(long index, long timeMillis, byte[] command) {
      return ByteBuffer.allocate(3 * Long.BYTES).putLong(++count).putLong(index).putLong(timeMillis).array();
    }

    @Override
    public Optional<byte[]> query(byte[] query) {
      return Optional.of(query);
    }

    @Override
    public Optional<Alarm> alarm() {
      return Optional.of(new Alarm(Long.MAX_VALUE - 1, new byte[0])).filter(_ -> count > 0);
    }

    /** Large enough for several pages. */
    @Override
    public SnapshotContent snapshot() {
      byte[] frozen = ByteBuffer.allocate(count > 0 ? 300_000 : Long.BYTES).putLong(count).array();
      return out -> out.write(frozen);
    }

    @Override
    public void restore(InputStream content) throws IOException {
      count = ByteBuffer.wrap(content.readAllBytes()).getLong();
    }

    @Override
    public long sizeBytes() {
      return Long.BYTES;
    }
  }

  private final World world;
  private final Map<String, NodeContext> contexts = new HashMap<>();
  private final Map<String, MachineService> machines = new HashMap<>();
  private final Map<String, BackupService> backups = new HashMap<>();

  /** Only n2 awaits the restore, so that the source can be used through n1. */
  private MachineBackup(World world) {
    this.world = world;
    ClusterSimulation.of(world, 3, 0).config("flotilla.raft.snapshot-after-entries = 3").with(node -> {
      contexts.put(node.self().id(), node);
      backups.put(node.self().id(), new BackupService(node, node.self().id().equals("n2")));
      return backups.get(node.self().id());
    }).with(node -> {
      machines.put(node.self().id(), new MachineService(node, Map.of("source", Counter::new, "target", Counter::new)));
      return machines.get(node.self().id());
    });
    world.nodes().forEach(Node::start);
  }

  static void play(World world) {
    new MachineBackup(world).play();
  }

  private void play() {
    count("n1", "source");
    world.advance(LONG);
    Seen last = count("n1", "source");
    BackupPart.Pages pages = untilDone(() -> part("source").save(ID));
    count("n1", "source");
    List<byte[]> records = new ArrayList<>();
    while (records.addAll(untilDone(pages::next))) {
      world.line("the backup has %d pages", records.size());
    }
    world.advance(LONG);
    require(!(propose("n2", "target") instanceof MachineClient.Result.Replied), CLOSED,
        "a closed node has served a client");
    require(isRefused(part("source").load(new BackupPart.Load(ID, 0, records, true, UNUSED_INDEX))), LAW,
        "a used machine was replaced");
    load(records);
    untilDone(() -> backups.get("n1").notes().noteRestore());
    require(world.kernel().until(() -> contexts.get("n2").admission().isOpen(), LIMIT), "Progress", "n2 stays closed");
    Seen first = count("n2", "target");
    boolean hasSameTime = first.timeMillis >= last.timeMillis && first.timeMillis < last.timeMillis + LONG.toMillis() / 2;
    require(first.count == last.count + 1 && first.index > UNUSED_INDEX && hasSameTime, LAW, "%s follows %s", first, last);
    IntStream.range(0, 4).forEach(_ -> count("n2", "target"));
    noteBackups();
    world.nodes().forEach(this::restart);
    requireLastBackups();
    Seen later = count("n1", "target");
    require(later.count == first.count + 5 && later.index > first.index, LAW, "after a restart, %s follows %s",
        later, first);
  }

  /** A backup from a clock that is a month ahead, a complete one, a partial one, and the late note of an earlier partial one. */
  private void noteBackups() {
    untilDone(() -> backups.get("n2").notes().noteBackup(Instant.EPOCH.plus(Duration.ofDays(30)), List.of("s3-keys")));
    untilDone(() -> backups.get("n1").notes().noteBackup(Instant.ofEpochMilli(1), List.of()));
    untilDone(() -> backups.get("n2").notes().noteBackup(Instant.ofEpochMilli(3), List.of("files")));
    untilDone(() -> backups.get("n3").notes().noteBackup(Instant.ofEpochMilli(2), List.of("tree")));
  }

  private void requireLastBackups() {
    BackupNotes notes = untilDone(() -> backups.get("n1").notes().read());
    require(notes.lastBackupMillis().equals(Optional.of(1L)), LAST_BACKUP, "the last complete backup is %s", notes);
    PartialBackup partial = untilDone(() -> backups.get("n1").notes().readPartial());
    require(partial.equals(new PartialBackup(3, List.of("files"))), LAST_BACKUP, "the last partial backup is %s", partial);
  }

  /** Each load is sent twice, with a restart in between. */
  private void load(List<byte[]> records) {
    for (int next = 0; next < records.size(); next++) {
      BackupPart.Load load =
          new BackupPart.Load(ID, next, List.of(records.get(next)), next == records.size() - 1, UNUSED_INDEX);
      untilDone(() -> part("target").load(load));
      restart(world.node(world.random().nextBoolean() ? "n1" : "n3"));
      BackupPart.Loaded loaded = untilDone(() -> part("target").load(load));
      require(load.isLast() ? loaded.isDone() : loaded.records() == next + 1, LAW, "a repeated load has led to %s", loaded);
    }
  }

  private BackupPart part(String machine) {
    return contexts.get("n2").parts().stream().filter(part -> part.name().equals("machine-" + machine)).findFirst()
        .orElseThrow();
  }

  private MachineClient.Result propose(String node, String machine) {
    return world.kernel().await(machines.get(node).client(machine).propose(new byte[0], LIMIT));
  }

  private Seen count(String node, String machine) {
    MachineClient.Result result = propose(node, machine);
    require(result instanceof MachineClient.Result.Replied, "Progress", "%s answers %s", machine, result);
    ByteBuffer reply = ByteBuffer.wrap(((MachineClient.Result.Replied) result).reply());
    return new Seen(reply.getLong(), reply.getLong(), reply.getLong());
  }

  private void restart(Node node) {
    node.crash();
    node.start();
  }

  private boolean isRefused(CompletionStage<?> call) {
    return world.kernel().await(call.handle((_, failure) -> failure != null));
  }

  private <T> T untilDone(Supplier<CompletionStage<T>> call) {
    for (int attempt = 0;; attempt++) {
      CompletableFuture<T> result = call.get().toCompletableFuture();
      if (!isRefused(result)) {
        return result.join();
      }
      require(attempt < 20, "Progress", "a call of the backup fails: %s", result.exceptionNow());
      world.advance(Duration.ofMillis(500));
    }
  }
}
