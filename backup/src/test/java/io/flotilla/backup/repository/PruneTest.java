package io.flotilla.backup.repository;

import static io.flotilla.backup.testing.Damage.faultsIn;
import static io.flotilla.backup.testing.Damage.flip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.contents.Contents;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.testing.FakeFileNode;
import io.flotilla.backup.testing.HookedStorage;
import io.flotilla.work.CommandContext;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A prune of partial and damaged backups never deletes the last good copy of a part. */
class PruneTest {
  private static final CommandContext QUIET = _ -> { };
  private static final List<String> PARTS = List.of(Parts.FILES, Parts.ETCD, Parts.REGISTERS);
  private static final int SEEDS = Integer.getInteger("prune.seeds", 40);

  private final FakeFileNode node = new FakeFileNode();

  @TempDir
  private Path folder;

  @BeforeEach
  void start() {
    node.parts = PARTS;
    node.write(0, 20);
  }

  @Test
  void eachPartThatCouldBeRestoredStaysOrNothingIsDeleted() throws Exception {
    int refusals = 0;
    int removals = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      Path root = folder.resolve("seed-" + seed);
      Repository repository = randomRepository(root, random);
      int harms = random.nextInt(3);
      for (int harm = 0; harm < harms; harm++) {
        harm(root, random);
      }
      Set<String> restorable = restorableParts(repository);
      List<Path> before = filesIn(root);
      try {
        Retention rules = new Retention(random.nextInt(3), random.nextInt(2), random.nextInt(2), 0);
        removals += new Pruning(repository, rules, QUIET).run().removed().size();
        assertThat(restorableParts(repository)).as("seed %d", seed).isEqualTo(restorable);
      } catch (CommandFailedException refusal) {
        refusals++;
        assertThat(harms).as("seed %d: %s", seed, refusal).isPositive();
        assertThat(filesIn(root)).as("seed %d", seed).isEqualTo(before);
      }
    }
    assertThat(refusals).isPositive();
    assertThat(removals).isPositive();
  }

  @ParameterizedTest
  @ValueSource(strings = {"pack", "gz", "index", "json"})
  void anEmptyFileOfTheNewestBackupStopsAPrune(String kind) throws Exception {
    backUp();
    node.write(0, 20);
    Manifest newest = backUp();
    String name = kind.equals("pack") ? newest.packs().firstKey() : "backups/" + newest.id() + "." + kind;
    Files.write(folder.resolve(name), new byte[0]);

    assertRefusal(name, "delete all versions of backups/" + newest.id() + ".json");
    Files.delete(folder.resolve("backups/" + newest.id() + ".json"));
    assertThatAPruneLeavesOneWholeBackup();
  }

  @Test
  void aFlippedBitInThePacksThatReplaceABackupStopsAPrune() throws Exception {
    backUp();
    node.write(0, 20);
    String pack = backUp().packs().firstKey();
    backUp(Parts.FILES);
    flip(folder.resolve(pack), 5);

    assertRefusal(pack + " is damaged");
  }

  @Test
  void aDamagedBackupThatNoRuleKeepsIsDeleted() throws Exception {
    Files.write(folder.resolve(backUp().dataName()), new byte[0]);
    backUp();

    assertThatAPruneLeavesOneWholeBackup();
  }

  @Test
  void partialBackupsDisplaceNoCompleteOne() throws Exception {
    List<String> ids = new ArrayList<>();
    for (int day = 0; day < 6; day++) {
      ids.add((day < 3 ? backUp() : backUp(Parts.FILES)).id());
    }
    Repository repository = new Repository(new FolderStorage(folder));

    for (Retention rules : List.of(new Retention(2, 0, 0, 0), new Retention(0, 2, 0, 0))) {
      assertThat(new Pruning(repository, rules, QUIET).plan().removed()).containsExactly(ids.get(0), ids.get(3));
    }
  }

  @Test
  void packsStayIfAllBackupsAreMissing() throws Exception {
    backUp();
    Files.move(folder.resolve("backups"), folder.resolve("elsewhere"));

    assertRefusal("has packs, but no backup");
  }

  @Test
  void aCreateSyncsThePacksThatItSharesAndAPruneAllThatStays() throws Exception {
    backUp();
    List<String> events = new ArrayList<>();
    HookedStorage storage = new HookedStorage(new FolderStorage(folder), name -> events.add("change " + name), _ -> { }, events::add);
    Manifest newest = node.backUp(storage);
    String manifest = "backups/" + newest.id() + ".json";
    assertThat(events.subList(0, events.indexOf("change " + manifest))).containsAll(newest.packs().keySet());
    events.clear();

    Pruning.Plan plan = new Pruning(new Repository(storage), new Retention(1, 0, 0, 0), QUIET).run();
    assertThat(events.subList(0, events.indexOf("change " + plan.files().getFirst().name())))
        .containsAll(newest.packs().keySet()).contains(manifest, newest.dataName());
  }

  private Repository randomRepository(Path root, Random random) throws IOException, InterruptedException {
    Repository repository = new Repository(new HookedStorage(new FolderStorage(root), _ -> { }));
    for (int left = 2 + random.nextInt(3); left > 0; left--) {
      node.write(0, random.nextInt(21));
      node.without = PARTS.stream().filter(_ -> random.nextInt(3) == 0).toList();
      node.backUp(repository.storage());
    }
    return repository;
  }

  private static void harm(Path root, Random random) throws IOException {
    List<Path> files = filesIn(root).stream().filter(file -> !file.endsWith("repository.json")).toList();
    if (files.isEmpty()) {
      return;
    }
    Path file = files.get(random.nextInt(files.size()));
    int size = (int) Files.size(file);
    switch (size == 0 ? 0 : random.nextInt(8)) {
      case 0, 1 -> Files.delete(file);
      case 2    -> Files.move(file.getParent(), Files.createTempDirectory(root.getParent(), "gone").resolve("folder"));
      case 3, 4 -> Files.write(file, Arrays.copyOf(Files.readAllBytes(file), random.nextInt(2) * random.nextInt(size)));
      default   -> flip(file, random.nextInt(size));
    }
  }

  /** Reads all that a restore would read. */
  private static Set<String> restorableParts(Repository repository) throws IOException {
    Set<String> parts = new TreeSet<>();
    for (String id : repository.ids()) {
      try {
        Manifest backup = repository.manifest(id);
        try (LocalFile data = repository.data(backup); BackupReader reader = BackupReader.open(data.read())) {
          parts.add("keys");
          Stream.of(Parts.ETCD, Parts.REGISTERS).filter(part -> Contents.has(reader.header(), part)).forEach(parts::add);
          if (Contents.has(reader.header(), Parts.FILES) && hasAllSlices(repository, backup)) {
            parts.add(Parts.FILES);
          }
        }
      } catch (DamagedException _) {
        // The rest of this backup is lost.
      }
    }
    return parts;
  }

  private static boolean hasAllSlices(Repository repository, Manifest backup) throws IOException {
    try (SliceIndex index = repository.index(backup)) {
      return new PackCheck(repository, true, QUIET).lostSlices(index, backup.packSizes().keySet()).isEmpty();
    }
  }

  private void assertRefusal(String... texts) throws IOException {
    List<Path> before = filesIn(folder);
    for (ThrowingCallable step : List.<ThrowingCallable>of(pruning()::plan, pruning()::run)) {
      assertThatThrownBy(step).isInstanceOf(CommandFailedException.class).hasMessageContainingAll(texts)
          .hasMessageContaining("nothing was deleted");
    }
    assertThat(filesIn(folder)).isEqualTo(before);
  }

  private void assertThatAPruneLeavesOneWholeBackup() throws IOException, InterruptedException {
    Pruning pruning = pruning();
    assertThat(pruning.run().kept()).hasSize(1);
    assertThat(faultsIn(pruning.repository())).isEmpty();
  }

  private Pruning pruning() {
    return new Pruning(new Repository(new FolderStorage(folder)), new Retention(1, 0, 0, 0), QUIET);
  }

  private Manifest backUp(String... without) throws IOException, InterruptedException {
    node.without = List.of(without);
    return node.backUp(new HookedStorage(new FolderStorage(folder), _ -> { }));
  }

  private static List<Path> filesIn(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
