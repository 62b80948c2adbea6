package io.flotilla.simulation.scenario.files;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.files.FileBackups;
import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.FolderName;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.SavedRecord;
import io.flotilla.files.namespace.SavedRecord.SavedVersion;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.namespace.StoredObject;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;

/** The pin of a backup, and the restore of a bucket. */
final class BackupOfFiles {
  private static final String MOMENT = "Backup of one moment";
  private static final String PINNED = "Pinned pieces";
  private static final String RESTORED = "Restored bucket";
  private static final UUID ID = new UUID(0, 1);
  private static final String COPY = "copy";
  private static final long FIRST_INDEX = 1_000_000;

  private final World world;
  private final FileStory story;
  private final SortedMap<String, Body> bodies = new TreeMap<>();
  private final List<SavedRecord> records = new ArrayList<>();

  private BackupOfFiles(World world) {
    this.world = world;
    story = new FileStory(world, Stage.REPLICATED.withConfig("flotilla.raft.snapshot-after-entries = 12"));
    for (String key : List.of("a", "b/c", "b/d")) {
      Call.Put put = story.newPut(key, world.random().nextInt(1, 600));
      story.call(story.anyNode(), put);
      bodies.put(key, put.body());
    }
  }

  /** All objects are deleted or replaced while a slow command copies them. Afterwards it ends its pin, or dies. */
  static void slowBackup(World world) {
    new BackupOfFiles(world).copySlowly();
  }

  /** Each load is sent twice, and nodes restart in between. */
  static void restoreBucket(World world) {
    new BackupOfFiles(world).restore();
  }

  private void copySlowly() {
    long view = untilDone(backups -> backups.begin(ID));
    story.delete("a");
    story.put(story.anyNode(), "b/c", 50);
    story.put(story.anyNode(), "b/new", 50);
    read(view);
    require(versions().stream().map(SavedVersion::key).toList().equals(List.copyOf(bodies.keySet())), MOMENT,
        "it has %s", records);
    story.delete("b/d");
    Duration lifetime = story.service(story.anyNode()).backups().pinLifetime();
    for (int turn = 0; turn < 12; turn++) {
      require(renew(), PINNED, "the pin has ended although it was renewed");
      world.advance(lifetime.dividedBy(6));
      if (turn % 4 == 0) {
        restart(story.anyNode());
      }
    }
    for (SavedVersion saved : versions()) {
      require(saved.pieces().stream().allMatch(piece -> story.namespace.livePieces(piece.chunk()).contains(piece)), PINNED,
          "%s has ended", saved);
      require(Arrays.equals(untilDone(backups -> backups.bytesOf(saved.pieces())), bodies.get(saved.key()).bytes()), MOMENT,
          "%s has other bytes", saved);
    }
    if (story.variant(2) == 0) {
      untilDone(backups -> run(() -> backups.end(ID)));
    } else {
      story.awaitTidy();
    }
    require(!renew(), PINNED, "a pin that has ended was renewed");
    story.end();
  }

  private boolean renew() {
    return untilDone(backups -> {
      try {
        return run(() -> backups.renew(ID));
      } catch (StoreException refused) {
        if (refused.refusal() != Refusal.NO_SUCH_PIN) {
          throw refused;
        }
        return false;
      }
    });
  }

  private void restore() {
    story.checkWith(_ -> { });
    story.expectDone(story.anyNode(),
        store -> store.snapshot(new FolderName(Call.BUCKET, "b/"), Call.nameOf("s/"), Optional.empty()));
    List.of("c", "d").forEach(name -> bodies.put("s/" + name, bodies.get("b/" + name)));
    read(untilDone(backups -> backups.begin(ID)));
    Map<Piece, byte[]> bytes = new HashMap<>();
    versions().forEach(saved ->
        saved.pieces().forEach(piece -> bytes.put(piece, untilDone(backups -> backups.bytesOf(List.of(piece))))));
    List<SavedVersion> versions = versions();
    giveUpRestore();
    int uploads = 0;
    for (int next = 0; next < versions.size(); next++) {
      NamespaceCommand.LoadVersions load = loadOf(next, next == versions.size() - 1);
      for (Piece missing : untilDone(backups -> backups.load(load)).missing()) {
        untilDone(backups -> run(() ->
            backups.store(ID, List.of(new FileBackups.PieceBytes(missing, ByteBuffer.wrap(bytes.get(missing)))))));
        uploads++;
      }
      require(!world.kernel().await(story.start(story.anyNode(), this::overwrite)) || load.isLast(), RESTORED,
          "the bucket has taken a write during its restore");
      untilDone(backups -> backups.load(load));
      restart(story.anyNode());
      NamespaceCommand.LoadVersions late = loadOf(world.random().nextInt(next + 1), false);
      NamespaceReply.LoadState state = untilDone(backups -> backups.load(late));
      require(state.versions() == next + 1, RESTORED, "after %d versions, a late load has led to %s", next + 1, state);
    }
    require(uploads == bytes.size(), RESTORED, "%d uploads for %d pieces", uploads, bytes.size());
    checkCopy();
  }

  /** The bucket of a stopped restore is deleted, and a load of that restore arrives late. */
  private void giveUpRestore() {
    NamespaceCommand.LoadVersions first = loadOf(0, false);
    untilDone(backups -> backups.load(first));
    story.expect(() -> {
      world.kernel().await(story.start(story.anyNode(), store -> store.deleteBucket(COPY)));
      return !hasCopy();
    }, "the bucket of a stopped restore cannot be deleted");
    NamespaceCommand.LoadVersions late = loadOf(1, false);
    story.on(story.anyNode(), service -> {
      try {
        return service.backups().load(late).isDone();
      } catch (StoreException _) {
        return false;
      }
    });
    require(!hasCopy(), RESTORED, "a late load has brought back a deleted bucket");
  }

  private boolean hasCopy() {
    return story.namespace.ask(new NamespaceQuery.GetBucket(COPY)) instanceof NamespaceReply.Bucket;
  }

  private NamespaceCommand.LoadVersions loadOf(int number, boolean isLast) {
    SavedRecord.SavedBucket bucket = records.stream().filter(SavedRecord.SavedBucket.class::isInstance)
        .map(SavedRecord.SavedBucket.class::cast).findFirst().orElseThrow().named(COPY);
    return new NamespaceCommand.LoadVersions(ID, bucket, number, List.of(versions().get(number)), isLast, FIRST_INDEX, 10);
  }

  private void overwrite(ObjectStore store) {
    Body.NONE.write(store, draft ->
        store.put(new ObjectName(COPY, "new"), draft, Optional.empty(), new TreeMap<>(), Condition.NONE));
  }

  private void checkCopy() {
    for (SavedVersion saved : versions()) {
      StoredObject copy = found(saved.key());
      require(copy.info().version() == saved.version().sequence(), RESTORED, "%s has become %s", saved, copy);
      require(Arrays.equals(untilDone(backups -> backups.bytesOf(copy.pieces())), bodies.get(saved.key()).bytes()),
          RESTORED, "%s has other bytes", saved);
    }
    story.expect(() -> world.kernel().await(story.start(story.anyNode(), this::overwrite)),
        "the restored bucket takes no write");
    require(found("new").info().version() > FIRST_INDEX, RESTORED, "a new version has a number that was given out before");
  }

  private StoredObject found(String key) {
    NamespaceReply reply = story.namespace.ask(new NamespaceQuery.GetObject(new ObjectName(COPY, key)));
    require(reply instanceof NamespaceReply.Found, RESTORED, "%s: %s", key, reply);
    return ((NamespaceReply.Found) reply).object();
  }

  private void read(long view) {
    for (Optional<NamespaceQuery.BackupPlace> next = Optional.of(NamespaceQuery.BackupPlace.START); next.isPresent(); ) {
      NamespaceQuery.BackupPlace place = next.get();
      NamespaceReply.SavedPage page = untilDone(backups -> backups.read(view, place));
      records.addAll(page.records());
      next = page.next();
    }
  }

  private List<SavedVersion> versions() {
    return records.stream().filter(SavedVersion.class::isInstance).map(SavedVersion.class::cast).toList();
  }

  private void restart(Node node) {
    node.crash();
    node.start();
    story.awaitReady();
  }

  /** Repeats the call at random nodes, as the command does. */
  private <T> T untilDone(Function<FileBackups, T> call) {
    List<T> result = new ArrayList<>();
    story.expect(() -> story.on(story.anyNode(), service -> {
      try {
        return result.add(call.apply(service.backups()));
      } catch (StoreException _) {
        return false;
      }
    }), "a call of the backup never succeeds");
    return result.getFirst();
  }

  private static boolean run(Runnable call) {
    call.run();
    return true;
  }
}
