package io.flotilla.cli.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.work.CommandFailedException;
import io.flotilla.zookeeper.tree.SavedZnode;
import io.flotilla.zookeeper.tree.ZnodeKind;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.apache.jute.OutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.CreateSessionTxn;
import org.apache.zookeeper.txn.CreateTTLTxn;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.SetACLTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xerial.snappy.SnappyOutputStream;

/** Folders that ZooKeeper's classes have written: {@code log.1}, {@code snapshot.2}, {@code log.3}, and so on. */
class ReplayTest {
  private static final List<ACL> OPEN = List.of(new ACL(ZooDefs.Perms.ALL, new Id("world", "anyone")));
  private static final int FIRST_RECORD = 16;
  private static final long NOW_MILLIS = 5_000;
  /** A session of the server 255, which looks like a TTL. */
  private static final long SESSION = 0xff00_0000_0001_0000L;

  @TempDir
  private Path dataDir;
  private Path files;
  private final List<String> notes = new ArrayList<>();
  /** Runs when a snapshot has its ACLs, but no znodes yet. */
  private Callable<?> duringSnapshot = () -> null;
  private final DataTree tree = new DataTree() {
    @Override
    public void serializeNodes(OutputArchive archive) throws IOException {
      assertThatCode(duringSnapshot::call).doesNotThrowAnyException();
      super.serializeNodes(archive);
    }
  };
  private final ConcurrentHashMap<Long, Integer> sessions = new ConcurrentHashMap<>();

  @BeforeEach
  void write() throws Exception {
    files = dataDir.resolve("version-2");
    for (int zxid = 1; zxid <= 5; zxid += 2) {
      FileTxnSnapLog log = new FileTxnSnapLog(dataDir.toFile(), dataDir.toFile());
      create(log, zxid, "/n" + zxid, OPEN, false);
      create(log, zxid + 1, "/n" + (zxid + 1), OPEN, false);
      if (zxid < 5) {
        log.save(tree, sessions, false);
      }
      log.close();
    }
    // ZooKeeper fills each log with zeros to 64 MiB, which every test would copy.
    for (String log : List.of("log.1", "log.3", "log.5")) {
      cut(log, 1_000);
    }
  }

  @Test
  void onlyTheLatestSnapshotAndTheLogAfterItAreRead() throws Exception {
    Files.writeString(files.resolve("log.1"), "damaged");

    assertWhole(read(dataDir, Optional.empty()));
    assertThat(notes).containsExactly("Reading snapshot.4 and 1 log ...");
    assertWhole(read(files, Optional.of(files)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"gz", "snappy"})
  void aCompressedSnapshotIsRead(String method) throws Exception {
    compress(method);
    delete("snapshot.4", "snapshot.2", "log.1", "log.3");

    assertWhole(read(dataDir, Optional.empty()));
  }

  @Test
  void damagedSnapshotsAreSkippedWhileTheLogsCanReplaceThem() throws Exception {
    cut("snapshot.4", 100);
    flip("snapshot.2", 100);

    assertWhole(read(dataDir, Optional.empty()));
    assertThat(notes).contains("snapshot.4 is damaged: it is incomplete.", "Reading no snapshot and 3 logs ...")
        .anyMatch(note -> note.startsWith("snapshot.2 is damaged"));
    delete("log.1");
    assertRefused(dataDir, "has no intact snapshot");
  }

  @Test
  void aSnapshotMayLackTheAclThatAZnodeGotMeanwhile() throws Exception {
    saveWhile(log -> {
      append(log, 7, ZooDefs.OpCode.setData, new SetDataTxn("/n1", null, 1));
      append(log, 8, ZooDefs.OpCode.setACL, new SetACLTxn("/n1", aclOf("ann"), 1));
    });
    delete("snapshot.2", "snapshot.4", "log.1", "log.3");

    assertThat(usersOf(read(dataDir, Optional.empty()))).containsEntry("/n1", "ann");
  }

  /** The server has given out an ACL's number before. So a replay numbers the new ACLs differently. */
  @Test
  void eachZnodeKeepsItsOwnAclIfItWasCreatedDuringTheSnapshot() throws Exception {
    tree.setACL("/n1", aclOf("gone"), 1);
    tree.setACL("/n1", OPEN, 2);
    saveWhile(log -> {
      create(log, 7, "/ann", aclOf("ann"), false);
      create(log, 8, "/bob", aclOf("bob"), false);
    });
    delete("snapshot.2", "snapshot.4", "log.1", "log.3");

    assertThat(usersOf(read(dataDir, Optional.empty()))).containsEntry("/ann", "ann").containsEntry("/bob", "bob");
  }

  @Test
  void anOlderSnapshotIsTriedIfAnAclIsMissingAfterTheReplay() throws Exception {
    saveWhile(_ -> tree.setACL("/n1", aclOf("in no log"), 1));

    assertWhole(read(dataDir, Optional.empty()));
    assertThat(notes).anyMatch(note -> note.contains("snapshot.6") && note.contains("znode '/n1': its ACL is missing"));
    delete("snapshot.2", "snapshot.4", "log.1", "log.3");
    assertRefused(dataDir, "znode '/n1': its ACL is missing");
  }

  @Test
  void aMissingAclDoesNotStopTheImportOfAnotherSubtree() throws Exception {
    saveWhile(_ -> tree.setACL("/n1", aclOf("in no log"), 1));
    delete("snapshot.2", "snapshot.4", "log.1", "log.3");

    try (Replay replay = new Replay(ZooKeeperFolder.open(dataDir, Optional.empty()), "/n2", false, notes::add)) {
      assertThat(new FolderContent(replay.run(), new SubtreeMove("/n2", "/app"), 1, NOW_MILLIS).znodes()).hasSize(1);
    }
  }

  /** Any four bytes of a file become a number that could be a length or a count. */
  @ParameterizedTest
  @ValueSource(strings = {"snapshot.4", "snapshot.4.gz", "snapshot.4.snappy", "log.5"})
  void aFolderWithAnyWrongNumberIsReadWholeOrRefused(String name) throws Exception {
    if (!Files.exists(files.resolve(name))) {
      compress(name.substring(name.lastIndexOf('.') + 1));
      delete("snapshot.4");
    }
    byte[] intact = Files.readAllBytes(files.resolve(name));
    Random random = new Random(1);
    for (int position = 0; position <= Math.min(intact.length - Integer.BYTES, 250); position += 1 + random.nextInt(8)) {
      int number = List.of(random.nextInt(), random.nextInt(1 << 29), random.nextInt(1_000), -1).get(random.nextInt(4));
      Files.write(files.resolve(name), ByteBuffer.wrap(intact.clone()).putInt(position, number).array());
      try {
        assertWhole(read(dataDir, Optional.empty()));
      } catch (CommandFailedException refused) {
        assertThat(name).as("an older snapshot replaces a damaged one: %s", refused).isEqualTo("log.5");
      }
    }
  }

  @Test
  void aSnappyBlockThatClaimsTwoGigabytesIsNotUnpacked() throws Exception {
    compress("snappy");
    delete("snapshot.4");
    byte[] bytes = Files.readAllBytes(files.resolve("snapshot.4.snappy"));
    Files.write(files.resolve("snapshot.4.snappy"), ByteBuffer.wrap(bytes).put(20, HexFormat.of().parseHex("f0ffffff07")).array());

    assertWhole(read(dataDir, Optional.empty()));
    assertThat(notes).anyMatch(note -> note.startsWith("snapshot.4.snappy is damaged"));
  }

  @Test
  void theLengthOfATornRecordIsNotAllocated() throws Exception {
    int second = afterRecord("log.5", FIRST_RECORD);
    byte[] log = Files.readAllBytes(files.resolve("log.5"));
    Files.write(files.resolve("log.5"), ByteBuffer.wrap(log).putInt(second + Long.BYTES, Integer.MAX_VALUE).array());

    assertLacksLastWrites("log.5 ends within a record", 5);
  }

  @Test
  void aMissingLogIsRefused() throws Exception {
    cut("snapshot.4", 100);
    delete("log.3");
    assertRefused(dataDir, "lack the transactions after zxid 0x2, up to 0x4");
    delete("log.5");
    assertRefused(dataDir, "lack the transactions after zxid 0x2, up to 0x4");
  }

  @Test
  void aDamagedLogIsRefused() throws Exception {
    flip("log.5", 50);

    assertRefused(dataDir, "is damaged after zxid 0x4: CRC check failed");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20, 500, 100_000})
  void aWrongLengthInTheMiddleOfTheLastLogIsRefused(int length) throws Exception {
    byte[] log = Files.readAllBytes(files.resolve("log.5"));
    Files.write(files.resolve("log.5"), ByteBuffer.wrap(log).putInt(FIRST_RECORD + Long.BYTES, length).array());

    assertRefused(dataDir, "log.5 is damaged at byte 16");
  }

  @Test
  void aWrongEndByteIsRefused() throws Exception {
    int second = afterRecord("log.5", FIRST_RECORD);
    flip("log.5", afterRecord("log.5", second) - 1);
    assertRefused(dataDir, "log.5 is damaged at byte " + second);
    flip("log.5", second - 1);
    assertRefused(dataDir, "log.5 is damaged at byte 16");
  }

  @Test
  void aTornLastRecordIsLeftOutOnlyOnRequest() throws Exception {
    int second = afterRecord("log.5", FIRST_RECORD);
    int end = afterRecord("log.5", second);
    for (int length : List.of(end - 1, second + 30, second + 10, second + 6)) {
      cut("log.5", length);
      assertLacksLastWrites("log.5 ends within a record", 5);
      cut("log.5", 1_000);
      assertLacksLastWrites("log.5 ends within a record", 5);
    }
  }

  @Test
  void aGapBeforeANewEpochIsRefusedIfASnapshotProvesIt() throws Exception {
    FileTxnSnapLog log = new FileTxnSnapLog(dataDir.toFile(), dataDir.toFile());
    create(log, (2L << 32) + 1, "/later", OPEN, false);
    log.close();
    cut("log.200000001", 1_000);
    Files.writeString(files.resolve("snapshot.200000000"), "damaged");
    assertThat(read(dataDir, Optional.empty()).zxid()).isEqualTo((2L << 32) + 1);

    Files.writeString(files.resolve("snapshot.9"), "damaged");
    assertRefused(dataDir, "lack the transactions after zxid 0x6, up to 0x9");
  }

  @Test
  void aSnapshotWithoutLogsIsReadOnlyOnRequest() throws Exception {
    delete("log.1", "log.3", "log.5");

    assertRefused(dataDir, "--log-dir");
    assertThatThrownBy(() -> read(dataDir, Optional.of(dataDir))).hasMessageContaining("has no transaction log");
    assertLacksLastWrites("has no transaction log", 4);
  }

  /** A dataDir keeps its old logs when zoo.cfg gets a dataLogDir. */
  @Test
  void logsThatEndBeforeTheSnapshotAreReadOnlyOnRequest() throws Exception {
    delete("log.3", "log.5");

    assertLacksLastWrites("end before snapshot.4", 4);
  }

  @Test
  void logsMayEndAtTheSnapshot() throws Exception {
    delete("log.5");

    assertThat(read(dataDir, Optional.empty()).zxid()).isEqualTo(4);
  }

  @Test
  void aWrongFolderIsRefused() throws Exception {
    assertRefused(dataDir.resolve("none"), "does not exist");
    assertRefused(files.resolve("log.1"), "is not a folder");
    assertRefused(Files.createDirectory(dataDir.resolve("empty")), "must be the dataDir");
  }

  @Test
  void anEmptyLastLogIsNotDeletedFromTheUsersFolderAndAChangeIsNoticed() throws Exception {
    ZooKeeperFolder before = ZooKeeperFolder.open(dataDir, Optional.empty());
    Files.createFile(files.resolve("log.7"));

    assertWhole(read(dataDir, Optional.empty()));
    assertThat(files.resolve("log.7")).exists();
    assertThatThrownBy(before::requireUnchanged).hasMessageContaining("still running");
  }

  @Test
  void aNewEpochIsNoGapAndEachKindOfZnodeIsRecognized() throws Exception {
    long epoch = 3L << 32;
    FileTxnSnapLog log = new FileTxnSnapLog(dataDir.toFile(), dataDir.toFile());
    append(log, epoch + 1, ZooDefs.OpCode.createSession, new CreateSessionTxn(4_000));
    create(log, epoch + 2, "/ephemeral", OPEN, true);
    append(log, epoch + 3, ZooDefs.OpCode.createTTL, new CreateTTLTxn("/ttl", null, OPEN, -1, 60_000));
    create(log, epoch + 4, "/custom", List.of(new ACL(ZooDefs.Perms.READ, new Id("ldap", "ann"))), false);
    log.close();
    cut("log.300000001", 1_000);

    FolderContent content = read(dataDir, Optional.empty());

    assertThat(List.of(content.zxid(), content.sessions(), content.ephemerals())).containsExactly(epoch + 4, 1L, 1L);
    assertThat(content.znodes()).filteredOn(znode -> !znode.kind().equals(ZnodeKind.PERSISTENT)).singleElement()
        .extracting(SavedZnode::path, SavedZnode::kind, SavedZnode::ageMillis, SavedZnode::data)
        .containsExactly("/ttl", new ZnodeKind.Ttl(60_000), NOW_MILLIS - 1_000, Optional.empty());
    assertThat(content.warnings(1 << 20)).singleElement().asString().contains("ldap");
    assertThat(content.warnings(100)).anyMatch(warning -> warning.startsWith("Clients cannot list the children of znode '/':"));
  }

  private void compress(String method) throws IOException {
    try (OutputStream file = Files.newOutputStream(files.resolve("snapshot.4." + method));
        OutputStream out = method.equals("gz") ? new GZIPOutputStream(file) : new SnappyOutputStream(file)) {
      Files.copy(files.resolve("snapshot.4"), out);
    }
  }

  private interface Writes {
    void appendTo(FileTxnSnapLog log) throws Exception;
  }

  /** Writes {@code snapshot.6}. */
  private void saveWhile(Writes writes) throws IOException {
    FileTxnSnapLog log = new FileTxnSnapLog(dataDir.toFile(), dataDir.toFile());
    duringSnapshot = () -> {
      writes.appendTo(log);
      return null;
    };
    log.save(tree, sessions, false);
    log.close();
    if (Files.exists(files.resolve("log.7"))) {
      cut("log.7", 1_000);
    }
  }

  private static List<ACL> aclOf(String user) {
    return List.of(new ACL(ZooDefs.Perms.ALL, new Id("sasl", user)));
  }

  private static Map<String, String> usersOf(FolderContent content) {
    return content.znodes().stream().collect(Collectors.toMap(SavedZnode::path, znode -> znode.acl().getFirst().identity().id()));
  }

  private FolderContent read(Path folder, Optional<Path> logDir) throws IOException, InterruptedException {
    try (Replay replay = new Replay(ZooKeeperFolder.open(folder, logDir), "/", false, notes::add)) {
      return new FolderContent(replay.run(), SubtreeMove.WHOLE_TREE, 1, NOW_MILLIS);
    }
  }

  private void assertLacksLastWrites(String reason, long zxid) throws IOException, InterruptedException {
    assertThatThrownBy(() -> read(dataDir, Optional.empty())).hasMessageContainingAll(reason, "--without-last-writes");
    try (Replay replay = new Replay(ZooKeeperFolder.open(dataDir, Optional.empty()), "/", true, notes::add)) {
      assertThat(replay.run().zxid()).isEqualTo(zxid);
    }
  }

  private static void assertWhole(FolderContent content) {
    assertThat(content.zxid()).isEqualTo(6);
    assertThat(content.znodes()).extracting(SavedZnode::path)
        .containsExactly("/", "/n1", "/n2", "/n3", "/n4", "/n5", "/n6", "/zookeeper", "/zookeeper/quota");
  }

  private void assertRefused(Path folder, String reason) {
    assertThatThrownBy(() -> read(folder, Optional.empty())).isInstanceOf(CommandFailedException.class).hasMessageContaining(reason);
  }

  private void create(FileTxnSnapLog log, long zxid, String path, List<ACL> acl, boolean isEphemeral) throws Exception {
    append(log, zxid, ZooDefs.OpCode.create, new CreateTxn(path, new byte[10], acl, isEphemeral, -1));
  }

  private void append(FileTxnSnapLog log, long zxid, int type, Record transaction) throws Exception {
    TxnHeader header = new TxnHeader(SESSION, 0, zxid, 1_000, type);
    log.append(new Request(SESSION, 0, type, header, transaction, zxid));
    log.commit();
    log.processTransaction(header, tree, sessions, transaction);
  }

  private void cut(String name, int length) throws IOException {
    try (var in = Files.newInputStream(files.resolve(name))) {
      Files.write(files.resolve(name), Arrays.copyOf(in.readNBytes(length), length));
    }
  }

  private int afterRecord(String log, int start) throws IOException {
    int length = ByteBuffer.wrap(Files.readAllBytes(files.resolve(log))).getInt(start + Long.BYTES);
    return start + Long.BYTES + Integer.BYTES + length + 1;
  }

  private void flip(String name, int index) throws IOException {
    byte[] bytes = Files.readAllBytes(files.resolve(name));
    bytes[index] ^= 1;
    Files.write(files.resolve(name), bytes);
  }

  private void delete(String... names) throws IOException {
    for (String name : names) {
      Files.delete(files.resolve(name));
    }
  }
}
