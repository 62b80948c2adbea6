package io.flotilla.backup.repository;

import static io.flotilla.backup.testing.Damage.faultsIn;
import static io.flotilla.backup.testing.Damage.flip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.flotilla.backup.age.AgeKey;
import io.flotilla.backup.testing.FakeFileNode;
import io.flotilla.backup.testing.HookedStorage;
import io.flotilla.work.CommandContext;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups in a folder: what they share, what damage costs, and commands that die or run side by side. */
class RepositoryTest {
  private static final CommandContext QUIET = _ -> { };

  private final FakeFileNode node = new FakeFileNode();
  private Storage storage;

  @TempDir
  private Path folder;

  @BeforeEach
  void start() {
    node.write(0, 30);
    storage = with(_ -> { });
  }

  @Test
  void aBackupCopiesOnlyNewPiecesAndThoseOfPacksThatAreMostlyDead() throws Exception {
    assertThat(copiedByBackup()).isEqualTo(30);
    assertThat(copiedByBackup()).isZero();
    node.write(0, 4);
    assertThat(copiedByBackup()).isEqualTo(4);
    node.write(4, 7);
    assertThat(copiedByBackup()).as("3 new ones, and the 3 that are left in the first pack").isEqualTo(6);

    assertThat(prune(storage).removed()).hasSize(3);
    assertThat(packs()).hasSize(4);
    assertIntact();
    node.seed = 77;
    assertThat(copiedByBackup()).as("another namespace with the same chunk ids").isEqualTo(30);
  }

  @Test
  void aCreateThatDiesAtAnyStepLeavesEarlierBackupsWholeAndIsContinued() throws Exception {
    node.backUp(storage);
    long fewestCopied = Long.MAX_VALUE;
    for (int steps = 0; steps < 10; steps++) {
      node.write(0, 30);
      ageFiles();
      Storage dying = dyingAfter(steps);
      Throwable _ = catchThrowable(() -> node.backUp(dying));
      assertIntact();
      long copied = copiedByBackup();
      assertThat(copied).isLessThanOrEqualTo(30L - 10L * Math.clamp(steps - 1, 0, 3));
      fewestCopied = Math.min(fewestCopied, copied);
      assertIntact();
    }
    assertThat(fewestCopied).isZero();
    ageFiles();
    prune(storage);
    assertThat(packs()).hasSize(3);
    assertThat(folder.resolve("running")).isEmptyDirectory();
  }

  @Test
  void aPruneThatDiesAtAnyStepLeavesWholeBackups() throws Exception {
    node.backUp(storage);
    for (int steps = 0; steps < 11; steps++) {
      node.write(0, 30);
      node.backUp(storage);
      Storage dying = dyingAfter(steps);
      Throwable _ = catchThrowable(() -> prune(dying));
      assertIntact();
      ageFiles();
      prune(storage);
      assertThat(packs()).hasSize(3);
    }
  }

  @Test
  void aBackupThatBeginsAtAnyStepOfAPruneStaysWhole() throws Exception {
    node.backUp(storage);
    for (int steps = 0; steps < 8; steps++) {
      node.write(0, 30);
      ageFiles();
      assertThatThrownBy(() -> node.backUp(dyingAfter(3))).isNotNull();
      ageMarks();
      AtomicInteger left = new AtomicInteger(steps);
      prune(with(_ -> {
        if (left.getAndDecrement() == 0) {
          node.backUp(storage);
        }
      }));
      assertIntact();
    }
  }

  @Test
  void aCreateThatAPruneTakesForDeadStoresNoBackup() throws Exception {
    node.backUp(storage);
    node.write(0, 30);
    Storage paused = with(name -> {
      if (name.endsWith(".json") && Files.exists(folder.resolve(name))) {
        assertThatThrownBy(() -> prune(storage)).as("while the bad backup is listed")
            .hasMessageContaining("nothing was deleted");
      } else if (name.endsWith(".json")) {
        ageMarks();
        Path hidden = Files.move(folder.resolve("drafts"), folder.resolve("hidden")); // as at s3://, where they are local
        prune(storage);
        Files.delete(folder.resolve("drafts"));
        Files.move(hidden, folder.resolve("drafts"));
      }
    });

    assertThatThrownBy(() -> node.backUp(paused)).hasMessageContaining("assumed that it had died");
    assertThat(new Repository(storage).ids()).hasSize(1);
    assertIntact();
  }

  @Test
  void aCreateThatAPruneTakesForDeadKeepsABackupThatHasDisplacedTheOthers() throws Exception {
    node.backUp(storage);
    node.write(0, 30);
    Storage paused = new HookedStorage(new FolderStorage(folder), _ -> { }, name -> {
      if (name.endsWith(".json")) {
        ageMarks();
        assertThat(prune(storage).removed()).hasSize(1);
      }
    });

    assertThatThrownBy(() -> node.backUp(paused)).hasMessageContaining("assumed that it had died");
    assertIntact();
  }

  @Test
  void aPruneSparesABackupWhoseManifestAppearsDuringItsChecks() throws Exception {
    Path manifest = manifestOfSecondBackup();
    byte[] late = Files.readAllBytes(manifest);
    Files.delete(manifest);

    prune(new HookedStorage(new FolderStorage(folder), _ -> { }, _ -> { }, _ -> Files.write(manifest, late)));

    assertThat(manifest).exists();
    assertIntact();
  }

  @Test
  void aCreateThatHasLostItsMarkWaitsForThePruneBeforeItChecksItsFiles() throws Exception {
    String first = node.backUp(storage).id();
    List<Path> kept = packs();
    node.write(0, 30);
    String pruneMark = "running/00000000000000aa.prune";
    AtomicInteger looks = new AtomicInteger();
    Storage paused = new HookedStorage(new FolderStorage(folder), _ -> { }, name -> {
      if (name.endsWith(".json")) {
        deleteAll(filesIn("running"));
        storage.write(pruneMark, new byte[1]);
      } else if (name.endsWith(".alive") && Files.exists(folder.resolve(pruneMark)) && looks.incrementAndGet() == 2) {
        deleteAll(packs().stream().filter(pack -> !kept.contains(pack)).toList());
        storage.delete(pruneMark);
      }
    });

    assertThatThrownBy(() -> node.backUp(paused)).hasMessageContaining("assumed that it had died");
    assertThat(new Repository(storage).ids()).containsExactly(first);
    assertIntact();
  }

  @Test
  void aBackupThatBeginsWhileAPruneDeletesPacksUsesNoneOfALateBackup() throws Exception {
    Path manifest = manifestOfSecondBackup();
    byte[] late = Files.readAllBytes(manifest);
    Files.delete(manifest);

    prune(with(name -> {
      if (name.endsWith(".pack") && !Files.exists(manifest)) {
        Files.write(manifest, late);
        node.backUp(storage);
      }
    }));

    Files.delete(manifest); // as its create does once the prune has ended
    assertIntact();
  }

  @Test
  void aPruneWaitsForALiveCreate() throws Exception {
    node.backUp(storage);
    node.write(0, 30);
    StringWriter said = new StringWriter();
    Pruning pruning = new Pruning(new Repository(storage), new Retention(1, 0, 0, 0), line -> {
      said.append(line);
      Thread.currentThread().interrupt();
    });

    node.backUp(with(name -> {
      if (name.endsWith(".gz")) {
        assertThatThrownBy(pruning::run).isInstanceOf(InterruptedException.class);
      }
    }));

    assertThat(said.toString()).contains("Waiting for a 'backup create'");
    assertIntact();
  }

  @Test
  void theNextBackupDoesNotUseAMissingPack() throws Exception {
    node.backUp(storage);
    Files.delete(packs().get(2));
    assertThat(copiedByBackup()).isEqualTo(10);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFlippedBitInAnyFileIsNoticed(boolean isEncrypted) throws Exception {
    AgeKey key = AgeKey.parse(AgeKey.newKeyFile());
    // Each check opens the storage again, as a command does. An encrypted one remembers the headers that it has read.
    Supplier<Storage> opened = () -> isEncrypted ? new EncryptedStorage(storage, key) : storage;
    node.backUp(opened.get());
    Random random = new Random(1);
    for (Path file : Stream.concat(packs().stream(), filesIn("backups").stream()).toList()) {
      for (int position : List.of(0, random.nextInt((int) Files.size(file)), (int) Files.size(file) - 40,
          (int) Files.size(file) - 1)) {
        flip(file, position);
        assertThat(faultsIn(new Repository(opened.get()))).as("%s at %d", file, position).isNotEmpty();
        flip(file, position);
      }
    }
    assertThat(faultsIn(new Repository(opened.get()))).isEmpty();
  }

  @Test
  void aPruneDeletesNothingForeignAndNothingWhileAManifestIsDamaged() throws Exception {
    node.backUp(storage);
    node.write(0, 30);
    Manifest last = node.backUp(storage);
    List<Path> foreign = Stream.of("packs/notes.pack", "backups/old.gz", "drafts/a", "running/b").map(folder::resolve)
        .toList();
    for (Path file : foreign) {
      Files.writeString(file, "mine");
    }
    flip(folder.resolve("backups/" + last.id() + ".json"), 20);

    assertThatThrownBy(() -> prune(storage)).hasMessageContaining("nothing was deleted");
    assertThat(packs()).hasSize(7);
    flip(folder.resolve("backups/" + last.id() + ".json"), 20);
    prune(storage);
    assertThat(foreign).allMatch(Files::exists);
  }

  @Test
  void aFolderWithOtherFilesOrOfAnotherClusterIsRefused() throws Exception {
    Files.writeString(folder.resolve("notes"), "mine");
    assertThatThrownBy(() -> node.backUp(storage)).hasMessageContaining("has other files");
    Files.delete(folder.resolve("notes"));
    node.backUp(storage);
    assertThatThrownBy(() -> new Repository(storage).requireUsableBy("two")).hasMessageContaining("backups of cluster one");
  }

  @Test
  void aHugeManifestIsDamagedAndIsNotRead() throws Exception {
    Path manifest = manifestOfSecondBackup();
    try (RandomAccessFile sparse = new RandomAccessFile(manifest.toFile(), "rw")) {
      sparse.setLength(3L << 30);
    }

    assertThatThrownBy(() -> new Repository(storage).manifest(Manifest.idOf(Manifest.FOLDER + manifest.getFileName())))
        .isInstanceOf(DamagedException.class);
  }

  private Storage with(HookedStorage.Hook hook) {
    return new HookedStorage(new FolderStorage(folder), hook);
  }

  /** As after {@code kill -9}, not even the cleanup changes anything. */
  private Storage dyingAfter(int changes) {
    AtomicInteger left = new AtomicInteger(changes);
    return with(_ -> {
      if (left.getAndDecrement() <= 0) {
        throw new IOException("killed");
      }
    });
  }

  /** The two backups share no pack. */
  private Path manifestOfSecondBackup() throws IOException, InterruptedException {
    node.backUp(storage);
    node.write(0, 30);
    return folder.resolve("backups/" + node.backUp(storage).id() + ".json");
  }

  private long copiedByBackup() throws IOException, InterruptedException {
    long before = node.sentPieces.get();
    node.backUp(storage);
    return node.sentPieces.get() - before;
  }

  private static Pruning.Plan prune(Storage target) throws IOException, InterruptedException {
    return new Pruning(new Repository(target), new Retention(1, 0, 0, 0), QUIET).run();
  }

  private void assertIntact() throws IOException {
    Repository repository = new Repository(storage);
    assertThat(repository.ids()).isNotEmpty();
    assertThat(faultsIn(repository)).isEmpty();
  }

  private List<Path> packs() throws IOException {
    return filesIn("packs");
  }

  private List<Path> filesIn(String name) throws IOException {
    return storage.list(name + "/").stream().map(Storage.Item::name).sorted().map(folder::resolve).toList();
  }

  private void ageFiles() throws IOException {
    age("packs");
    age("backups");
    ageMarks();
  }

  private void ageMarks() throws IOException {
    age("running");
  }

  private void age(String name) throws IOException {
    for (Path file : filesIn(name)) {
      Files.setLastModifiedTime(file,
          FileTime.from(Files.getLastModifiedTime(file).toInstant().minus(Duration.ofHours(1))));
    }
  }

  private static void deleteAll(List<Path> files) throws IOException {
    for (Path file : files) {
      Files.delete(file);
    }
  }
}
