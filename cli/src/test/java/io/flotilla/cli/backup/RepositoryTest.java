package io.flotilla.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.flotilla.backup.repository.FolderStorage;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.repository.Pruning;
import io.flotilla.backup.repository.Repository;
import io.flotilla.backup.repository.Retention;
import io.flotilla.backup.repository.Storage;
import io.flotilla.cli.CapturedCommandLine;
import io.flotilla.work.CommandContext;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups in a folder: what they share, what damage costs, and commands that die or run side by side. */
class RepositoryTest {
  private static final CommandContext QUIET = _ -> { };
  private static final PrintWriter NOWHERE = new PrintWriter(Writer.nullWriter());

  private final CapturedCommandLine cli = new CapturedCommandLine();
  private FakeFileNode node;
  private Storage storage;

  @TempDir
  private Path folder;

  @BeforeEach
  void start() throws IOException {
    node = new FakeFileNode();
    node.write(0, 30);
    storage = with(_ -> { });
  }

  @AfterEach
  void stop() {
    node.close();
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
  void verifyNamesABadPackWithTheObjectsThatItCosts() throws Exception {
    node.backUp(storage);
    flip(packs().get(0), 3 * FakeFileNode.OBJECT_BYTES + 5);
    assertThat(verify("--quick")).isZero();
    Files.delete(packs().get(2));

    assertThat(verify()).isEqualTo(1);
    assertThat(cli.out()).contains("s3://b/o003 with packs/", "s3://b/o020 ", "s3://b/o029 ", "000000.pack is damaged",
        "000002.pack is missing", "That costs 11 objects").doesNotContain("o002", "o004", "o019");
    assertThat(copiedByBackup()).as("the next backup does not use a missing pack").isEqualTo(10);
  }

  @Test
  void verifyNoticesAPackThatIsACopyOfAnother() throws Exception {
    node.backUp(storage);
    Files.copy(packs().get(0), packs().get(1), StandardCopyOption.REPLACE_EXISTING);
    assertThat(verify()).isEqualTo(1);
    assertThat(cli.out()).contains("000001.pack is damaged", "That costs 10 objects");
  }

  @Test
  void verifyNoticesAFlippedBitInAnyFile() throws Exception {
    node.backUp(storage);
    Random random = new Random(1);
    for (Path file : Stream.concat(packs().stream(), filesIn("backups").stream()).toList()) {
      for (int position : List.of(0, random.nextInt((int) Files.size(file)), (int) Files.size(file) - 40,
          (int) Files.size(file) - 1)) {
        flip(file, position);
        assertThat(verify()).as("%s at %d", file, position).isEqualTo(1);
        flip(file, position);
      }
    }
    assertIntact();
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
  void eachRuleOfAPruneKeepsTheNewestOfItsPeriods() throws Exception {
    node.objects.clear();
    for (int day = 0; day < 40; day++) {
      node.backUp(storage);
    }

    assertThat(cli.run("backup", "prune", folder.toString(), "--keep-daily=2", "--keep-weekly=3", "--keep-monthly=2"))
        .isZero();
    assertThat(new Repository(storage).ids()).map(id -> id.substring(4, 8))
        .containsExactly("0131", "0201", "0208", "0209", "0210");
    assertThat(cli.run("backup", "prune", folder.toString())).isEqualTo(2);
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

  private int verify(String... options) {
    return cli.run(Stream.concat(Stream.of("backup", "verify", folder.toString()), Stream.of(options))
        .toArray(String[]::new));
  }

  private void assertIntact() throws IOException {
    StringWriter out = new StringWriter();
    Repository repository = new Repository(storage);
    assertThat(repository.ids()).isNotEmpty();
    assertThat(new RepositoryVerify(repository, true, false, new PrintWriter(out), NOWHERE).run(repository.ids()))
        .as(out::toString).isTrue();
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

  private static void flip(Path file, int position) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[position] ^= 1;
    Files.write(file, bytes);
  }
}
