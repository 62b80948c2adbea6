package io.flotilla.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BackupSummary;
import io.flotilla.backup.BackupWriter;
import io.flotilla.backup.age.AgeKey;
import io.flotilla.backup.repository.FolderStorage;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.repository.Repository;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.kv.Key;
import io.flotilla.kv.SavedKey;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Salvages the golden folder of 83f65c34. Its node was killed with a frozen move and a transaction without a commit. */
@Tag("slow")
@Tag("tools")
class SalvageCommandTest {
  private static final Path GOLDEN = Path.of("../src/test/compatibility/level-1/data.zip");
  private static final Path LEVEL_7 = Path.of("../src/test/compatibility/level-7");
  private static final Path FORMAT_1 = Path.of("src/test/resources/golden/cluster-format-1.zip");
  /** Has only the snapshot of g3, which serves the keys from "x" to "y". */
  private static final String SNAPSHOT_OF_G3 = "rocksdb/000008.sst";
  private static final int KEYS = 21;

  @TempDir
  private Path root;
  private Path folder;
  private Path rescued;
  private CapturedCommandLine flotilla;

  @BeforeEach
  void unpack() throws IOException {
    folder = unpack(GOLDEN, "node 1");
    rescued = root.resolve("rescued.gz");
  }

  @Test
  void theBackupHasAllKeysAndNamesAndTheFolderStaysAsItIs() throws IOException {
    setWritable(folder, false);
    Map<Path, String> before = filesOf(folder);

    assertThat(salvage(rescued, folder, folder.resolve("."))).as(flotilla.err()).isZero();

    assertThat(filesOf(folder)).isEqualTo(before);
    setWritable(folder, true);
    assertThat(root.toFile().list()).containsExactlyInAnyOrder("node 1", "rescued.gz");
    assertThat(valuesOf(rescued)).hasSize(KEYS).doesNotContainKeys("a/deleted", "config/level")
        .containsAllEntriesOf(Map.of("a/account", "40", "z/account", "7+10")) // the transaction
        .containsAllEntriesOf(Map.of("m/plain", "moves again", "m/leased", "moves with its lease")) // the move
        .containsEntry("x/large", "0123456789".repeat(27_000));
    try (BackupReader reader = BackupReader.open(Files.newInputStream(rescued))) {
      assertThat(reader.access().tokensOf("shop")).hasSize(1);
    }
    assertThat(flotilla.out()).contains("g1: 9 keys from %s, up to entry 37, with a majority.".formatted(folder),
        "flotilla backup restore " + rescued).doesNotContain("may lack");
  }

  @Test
  void aMissingRangeNeedsABaseOrConsent() throws IOException {
    Path base = root.resolve("base.gz");
    assertThat(salvage(base, folder)).isZero();
    flipByte(folder.resolve(SNAPSHOT_OF_G3), 100);

    assertRefused("--accept-loss", rescued, folder);
    assertThat(flotilla.err()).contains("000008.sst", "The replica of g3 in %s cannot be read".formatted(folder),
        "['x', 'y'): lost, because no replica has these keys. They were in g3.");

    assertThat(salvage(rescued, folder, "--base", base)).as(flotilla.err()).isZero();
    assertThat(valuesOf(rescued)).isEqualTo(valuesOf(base));
    assertThat(flotilla.out()).contains("g1: 9 keys from " + folder, "g3: no replica is left.",
        "['x', 'y'): 2 keys from " + base,
        "may lack their last writes, even parts of transactions");

    Path partial = root.resolve("partial.gz");
    assertThat(salvage(partial, folder, "--accept-loss")).as(flotilla.err()).isZero();
    assertThat(valuesOf(partial)).hasSize(KEYS - 2).doesNotContainKeys("x/large", "x/small");
    assertThat(flotilla.out()).contains("['x', 'y'): lost");
  }

  @Test
  void aKeyOpensTheBaseAndEncryptsTheResult() throws IOException {
    Path key = Files.writeString(root.resolve("key"), AgeKey.newKeyFile());
    Path base = root.resolve("base.gz.age");
    assertThat(salvage(base, folder, "--key-file", key)).as(flotilla.err()).isZero();
    assertThat(flotilla.out()).contains("It is encrypted.");
    flipByte(folder.resolve(SNAPSHOT_OF_G3), 100);
    assertRefused("is encrypted", rescued, folder, "--base", base);

    assertThat(salvage(rescued, folder, "--base", base, "--key-file", key)).as(flotilla.err()).isZero();

    byte[] plain = AgeKey.parse(Files.readString(key)).plainBytesOf(Files.readAllBytes(rescued));
    assertThat(valuesOf(Files.write(root.resolve("plain.gz"), plain))).hasSize(KEYS);
  }

  @Test
  void aBaseThatIsNewerThanAMajorityIsReported() throws IOException {
    Path base = root.resolve("base.gz");
    try (OutputStream out = Files.newOutputStream(base);
        BackupWriter writer = new BackupWriter(out, new BackupHeader(Instant.EPOCH, "1.0.0", 9_000), AccessList.EMPTY)) {
      writer.write(new SavedKey(Key.of("a/account"), new byte[0], 1, 9_000, 1, Optional.empty()));
      writer.finish();
    }

    assertRefused("--accept-loss", rescued, folder, "--base", base, "--trust-base");
    assertThat(salvage(rescued, folder, "--base", base, "--trust-base", "--accept-loss")).as(flotilla.err()).isZero();

    assertThat(valuesOf(rescued)).containsEntry("a/account", "40");
    assertThat(flotilla.out()).containsOnlyOnce(base + " has a later write than g1");
  }

  @Test
  void aBaseOfAnotherOrOfAnUnknownClusterIsRefused() throws IOException {
    Path repository = unpack(LEVEL_7.resolve("backups.zip"), "foreign");

    assertRefused("--trust-base", rescued, folder, "--base", LEVEL_7.resolve("backup.gz"));
    assertRefused("but the folders belong to cluster", rescued, folder, "--base", repository, "--trust-base");
  }

  @Test
  void theTreeAndEtcdsKeysComeFromTheFoldersAndALostPartMustBeNamed() throws IOException {
    Path full = unpack(LEVEL_7.resolve("data.zip"), "full");

    assertRefused("--without files,registers", rescued, full, "--accept-loss");
    assertThat(salvage(rescued, full, "--without", "files,registers")).as(flotilla.err()).isZero();

    BackupSummary summary = summaryOf(rescued);
    BackupSummary earlier = summaryOf(LEVEL_7.resolve("backup.gz"));
    assertThat(summary.znodes().znodes()).isEqualTo(earlier.znodes().znodes());
    assertThat(summary.etcd().keys()).isEqualTo(earlier.etcd().keys());
    assertThat(summary.records()).containsOnly(Map.entry("quotas", earlier.records().get("quotas")));
    assertThat(summary.header().lacks()).containsExactly("files", "registers", "s3-keys");
  }

  @Test
  void theOtherPartsComeFromTheBaseAndItsRepositoryKeepsTheFiles() throws IOException {
    Path full = unpack(LEVEL_7.resolve("data.zip"), "full");
    Path repository = unpack(LEVEL_7.resolve("backups.zip"), "earlier");

    assertRefused("--without files", rescued, full, "--base", repository);
    assertThat(salvage(repository, full, "--base", repository)).as(flotilla.err()).isZero();

    assertThat(flotilla.out()).contains("ZooKeeper's tree: from " + full, "the files: from backup ", "the registers: from backup ");
    try (Repository backups = new Repository(new FolderStorage(repository))) {
      Manifest added = backups.manifest(backups.ids().getLast());
      Manifest base = backups.manifest(backups.ids().reversed().get(1));
      assertThat(added.summary().path("files")).isEqualTo(base.summary().path("files")).isNotEmpty();
      assertThat(added.packs()).isEqualTo(base.packs());
    }
    assertThat(flotilla.run("backup", "verify", repository.toString())).as(flotilla.err()).isZero();
  }

  private static BackupSummary summaryOf(Path backup) throws IOException {
    try (BackupReader reader = BackupReader.open(Files.newInputStream(backup))) {
      return reader.summary();
    }
  }

  @Test
  void aDamagedFolderIsNamedAndAnotherOneStandsIn() throws IOException {
    Path intact = unpack(GOLDEN, "intact");
    Path destroyed = unpack(GOLDEN, "destroyed");
    Files.delete(folder.resolve(SNAPSHOT_OF_G3));
    Files.delete(destroyed.resolve("rocksdb/CURRENT"));
    Files.delete(intact.resolve("LOCK"));
    assertRefused("nothing to salvage", rescued, destroyed);
    Map<Path, String> before = filesOf(folder, intact, destroyed);

    assertThat(salvage(rescued, destroyed, folder, intact)).as(flotilla.err()).isZero();

    assertThat(filesOf(folder, intact, destroyed)).isEqualTo(before);
    assertThat(valuesOf(rescued)).hasSize(KEYS);
    assertThat(flotilla.out()).contains(destroyed + " cannot be read", folder + " is damaged", "g3: 2 keys from " + intact);
  }

  /** Whatever a flipped bit does to one folder, the result has the keys of the intact one. */
  @Test
  void randomDamageNeverWinsOverAnIntactFolder() throws IOException {
    assertThat(salvage(rescued, folder)).isZero();
    Map<String, String> whole = valuesOf(rescued);
    Random random = new Random(1);
    for (int i = 0; i < Integer.getInteger("salvage.damages", 4); i++) {
      Path damaged = unpack(GOLDEN, "damaged" + i);
      Path file = damaged.resolve("rocksdb")
          .resolve(List.of("000011.sst", "000012.log", "MANIFEST-000013", "000008.sst").get(i % 4));
      flipByte(file, random.nextInt((int) Files.size(file)));
      Path result = root.resolve(i + ".gz");

      if (salvage(result, damaged, folder) != 0 || !valuesOf(result).equals(whole)) {
        fail("%s is damaged: %s%s", file, flotilla.out(), flotilla.err());
      }
    }
  }

  @Test
  void whatIsNoFolderOfAStoppedNodeIsRefused() throws IOException {
    assertRefused("does not exist", rescued, folder, root.resolve("missing"));
    assertRefused("it is not a folder", rescued, folder.resolve("FORMAT"));
    assertRefused("it has no file FORMAT", rescued, folder.resolve("rocksdb"));
    assertRefused("must be outside the folders", folder.resolve("rescued.gz"), folder);
    assertRefused("missing.gz does not exist", rescued, folder, "--base", root.resolve("missing.gz"));
    assertRefused("FORMAT: line 1", rescued, folder, "--base", folder.resolve("FORMAT"));
    try (FileChannel file = FileChannel.open(folder.resolve("LOCK"), StandardOpenOption.WRITE); FileLock _ = file.lock()) {
      assertRefused("uses it; stop its node first", rescued, folder);
    }
    Files.writeString(folder.resolve("FORMAT"), "format=10\nnodeId=n1\n");
    assertRefused("use a newer version", rescued, folder);
  }

  @Test
  void formatOneAndFoldersOfTwoClustersAreRefused() throws IOException {
    Path other = unpack(FORMAT_1, "other").resolve("cluster");
    assertRefused("its format is 1", rescued, other.resolve("n2"));
    assertThat(flotilla.run("upgrade", other.resolve("n2").toString(), other.resolve("n3").toString())).isZero();

    assertRefused("The folders must belong to one cluster", rescued, folder, other.resolve("n2"));
  }

  private int salvage(Object... arguments) {
    flotilla = new CapturedCommandLine();
    return flotilla.run(Stream.concat(Stream.of("backup", "salvage"), Stream.of(arguments)).map(String::valueOf)
        .toArray(String[]::new));
  }

  private void assertRefused(String reason, Object... arguments) {
    String[] before = root.toFile().list();
    assertThat(salvage(arguments)).isEqualTo(1);
    assertThat(flotilla.err()).contains(reason).doesNotContain("Exception");
    assertThat(root.toFile().list()).containsExactlyInAnyOrder(before);
  }

  private Path unpack(Path archive, String name) throws IOException {
    Path target = root.resolve(name);
    try (FileSystem zip = FileSystems.newFileSystem(archive); Stream<Path> files = Files.walk(zip.getPath(""))) {
      for (Path file : files.toList()) {
        Files.copy(file, target.resolve(file.toString()));
      }
    }
    return target;
  }

  private static Map<String, String> valuesOf(Path backup) throws IOException {
    Map<String, String> values = new TreeMap<>();
    try (BackupReader reader = BackupReader.open(Files.newInputStream(backup))) {
      for (Optional<SavedKey> next = reader.next(); next.isPresent(); next = reader.next()) {
        values.put(next.get().key().toString(), new String(next.get().value(), StandardCharsets.UTF_8));
      }
    }
    return values;
  }

  /** The time of a folder also shows a file that was created and deleted again. */
  private static Map<Path, String> filesOf(Path... folders) throws IOException {
    Map<Path, String> states = new TreeMap<>();
    for (Path folder : folders) {
      for (Path file : walk(folder)) {
        byte[] content = Files.isDirectory(file) ? new byte[0] : Files.readAllBytes(file);
        states.put(file, Files.getLastModifiedTime(file) + " " + HexFormat.of().formatHex(content));
      }
    }
    return states;
  }

  private static void setWritable(Path folder, boolean isWritable) throws IOException {
    walk(folder).forEach(file -> assertThat(file.toFile().setWritable(isWritable)).isTrue());
  }

  private static List<Path> walk(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.toList();
    }
  }

  private static void flipByte(Path file, int position) throws IOException {
    byte[] content = Files.readAllBytes(file);
    content[position] ^= 1;
    Files.write(file, content);
  }
}
