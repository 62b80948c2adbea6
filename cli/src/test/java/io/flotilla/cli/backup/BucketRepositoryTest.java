package io.flotilla.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.flotilla.backup.age.AgeKey;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.repository.EncryptedStorage;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.repository.Pruning;
import io.flotilla.backup.repository.Repository;
import io.flotilla.backup.repository.Retention;
import io.flotilla.backup.repository.RunMark;
import io.flotilla.backup.repository.SliceIndex;
import io.flotilla.backup.repository.SliceReader;
import io.flotilla.backup.repository.Sweep;
import io.flotilla.backup.restore.PieceUpload;
import io.flotilla.backup.testing.FakeFileNode;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.files.CaOption;
import io.flotilla.cli.files.MockStore;
import io.flotilla.cli.files.MockStore.Habit;
import io.flotilla.cli.files.S3Storage;
import io.flotilla.files.PieceLists;
import io.flotilla.files.namespace.Piece;
import io.flotilla.work.CommandContext;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Backups in the buckets of other vendors' stores. */
class BucketRepositoryTest {
  private static final CommandContext QUIET = _ -> { };
  private static final PrintWriter NOWHERE = new PrintWriter(Writer.nullWriter());
  private static final String PACK = "packs/00000000000000aa-000000.pack";

  @Command
  private static final class Target {
    @Mixin
    private EndpointOptions endpoints;
  }

  private FakeFileNode node;
  private MockStore store;
  private Repository repository;

  @AfterEach
  void stop() throws IOException {
    repository.close();
    store.close();
  }

  /** {@code OtherStoresTest} has the habits that only files of several parts meet. */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"WRONG_RANGE", "LATE_ERROR", "LOST_COMPLETION"})
  void backupsAreCreatedListedVerifiedPrunedAndRestored(Habit habit) throws Exception {
    open(habit);
    Manifest old = backUp();
    Manifest last = backUp();
    assertThat(repository.ids()).containsExactly(old.id(), last.id());
    assertIntact();
    store.bucket.passDay();
    long before = store.bucket.storedBytes();

    Sweep.Result result = prune(1);

    long freed = before - store.bucket.storedBytes();
    assertThat(freed).isGreaterThan(old.writtenBytes());
    assertThat(result.freedBytes()).as("with the old versions of a few marks").isBetween(freed, freed + 300);
    assertThat(store.bucket.keysOfVersions()).noneMatch(key -> key.contains(old.id()));
    assertThat(repository.ids()).containsExactly(last.id());
    assertIntact();
    assertRestores(last);
  }

  @Test
  void anEncryptedRepositoryIsSweptAndRestoredToo() throws Exception {
    open(Habit.RETENTION);
    repository = new Repository(new EncryptedStorage(repository.storage(), AgeKey.parse(AgeKey.newKeyFile())));
    Manifest old = backUp();
    Manifest last = backUp();
    assertThat(prune(1).freedBytes()).isZero();
    store.bucket.passDay();

    assertThat(prune(1).freedBytes()).isGreaterThan(old.writtenBytes());

    assertThat(store.bucket.keysOfVersions()).noneMatch(key -> key.contains(old.id()));
    assertIntact();
    assertRestores(last);
  }

  @Test
  void lockedVersionsAreNotCountedAsFreedAndGoOnceTheirRetentionEnds() throws Exception {
    open(Habit.RETENTION);
    Manifest old = backUp();
    Manifest last = backUp();

    Sweep.Result locked = prune(1);
    assertThat(locked.freedBytes()).isZero();
    assertThat(locked.retainedBytes()).isGreaterThan(old.writtenBytes());
    assertThat(locked.notes()).singleElement().asString().contains("Freed 0 B", "refuses to delete", "object lock");
    assertThat(repository.ids()).as("the markers stay").containsExactly(last.id());

    store.bucket.passDay();
    assertThat(prune(1).freedBytes()).isEqualTo(locked.retainedBytes());
    assertIntact();
  }

  @Test
  void versionsThatCannotBeListedAreNotCountedAsFreed() throws Exception {
    open(Habit.VERSIONS, Habit.FEW_PERMISSIONS);
    backUp();
    backUp();

    Sweep.Result result = prune(1);
    assertThat(result.freedBytes()).isZero();
    assertThat(result.notes()).first().asString().contains("Freed nothing", "AccessDenied");
  }

  @Test
  void googleListsItsVersionsOnRequest() throws Exception {
    open(Habit.VERSIONS, Habit.GOOGLE);
    Manifest old = backUp();
    backUp();

    assertThat(prune(1).freedBytes()).isGreaterThan(old.writtenBytes());
    assertThat(store.bucket.keysOfVersions()).noneMatch(key -> key.contains(old.id()));
  }

  @Test
  void theVersionsOfOtherFilesAndOfNeededOnesStay() throws Exception {
    open(Habit.VERSIONS);
    backUp();
    Manifest last = backUp();
    List<String> foreign = List.of("shop/packs/notes", "shop/backups/old.gz", "shop/running/b", "shop/packs/inner/" + PACK,
        "shop2/" + PACK, PACK);
    for (String key : foreign) {
      store.bucket.put(key, new byte[1]);
      store.bucket.delete(key);
      store.bucket.beginUpload(key);
    }
    Pruning pruning = pruningOf(1);
    Pruning.Plan plan = pruning.run();
    String deleted = "shop/" + last.packs().firstKey();
    String replaced = "shop/" + last.packs().lastKey();
    store.bucket.delete(deleted);
    store.bucket.put(replaced, new byte[1]);

    Sweep.after(pruning, plan, false);

    assertThat(store.bucket.keysOfUploads()).isEqualTo(foreign);
    assertThat(store.bucket.keysOfVersions()).filteredOn(foreign::contains).hasSize(2 * foreign.size());
    assertThat(store.bucket.keysOfVersions()).filteredOn(List.of(deleted, replaced)::contains).hasSize(4);
  }

  @Test
  void aBackupThatWasDeletedByMistakeCanStillBeUndeleted() throws Exception {
    open(Habit.VERSIONS);
    Manifest missed = backUp();
    backUp();
    store.bucket.delete("shop/backups/" + missed.id() + ".json");
    long before = store.bucket.storedBytes();

    Sweep.Result result = prune(2);

    assertThat(store.bucket.storedBytes()).isEqualTo(before);
    assertThat(result.freedBytes()).isZero();
    assertThat(result.notes()).singleElement().asString().contains("The rules keep backup " + missed.id());
    assertThat(prune(1).freedBytes()).as("once the rules no longer keep it").isGreaterThan(missed.writtenBytes());
  }

  @Test
  void theNewestBackupOfAPartCanStillBeUndeleted() throws Exception {
    open(Habit.VERSIONS);
    Manifest missed = backUp();
    node.without = List.of(Parts.FILES);
    backUp();
    store.bucket.delete("shop/backups/" + missed.id() + ".json");
    long before = store.bucket.storedBytes();

    Sweep.Result result = prune(1);

    assertThat(store.bucket.storedBytes()).isEqualTo(before);
    assertThat(result.notes()).singleElement().asString().contains("The rules keep backup " + missed.id());
    node.without = List.of();
    backUp();
    assertThat(prune(1).freedBytes()).as("once a newer backup has the files").isGreaterThan(missed.writtenBytes());
  }

  @Test
  void lockedVersionsAreFreedLaterEvenIfAllBackupsLackAPart() throws Exception {
    open(Habit.RETENTION);
    node.without = List.of(Parts.FILES);
    Manifest old = backUp();
    backUp();
    assertThat(prune(1).freedBytes()).isZero();
    store.bucket.passDay();

    prune(1);

    assertThat(store.bucket.keysOfVersions()).noneMatch(key -> key.contains(old.id()));
  }

  @Test
  void theUploadsOfAKilledCreateAreAborted() throws Exception {
    open(Habit.R2);
    backUp();
    store.bucket.put("shop/running/00000000000000aa.create", new byte[1]);
    IntStream.range(0, 9).forEach(_ -> store.bucket.beginUpload("shop/" + PACK));
    store.bucket.beginUpload("shop/backups/20300101T000000000Z.gz");
    store.bucket.passDay();

    assertThat(prune(1).abortedUploads()).isEqualTo(10);
    assertThat(store.bucket.keysOfUploads()).isEmpty();
  }

  @Test
  void aCreateThatBeginsDuringAPruneKeepsItsUploadsPacksAndMark() throws Exception {
    open(Habit.VERSIONS);
    backUp();
    Pruning pruning = pruningOf(1);
    Pruning.Plan plan = pruning.run();

    try (RunMark mark = RunMark.ofCreate(repository.storage(), 7)) {
      store.bucket.put("shop/" + PACK, new byte[1]);
      store.bucket.beginUpload("shop/packs/00000000000000aa-000001.pack");

      assertThat(Sweep.after(pruning, plan, false).notes()).last().asString().contains("'backup create' is running");
      assertThat(store.bucket.keysOfUploads()).hasSize(1);
      assertThat(store.bucket.keysOfVersions()).contains("shop/" + PACK, "shop/" + mark.name());
    }
  }

  @Test
  void aDryRunChangesNothingAndPredictsTheBytes() throws Exception {
    open(Habit.VERSIONS);
    backUp();
    backUp();
    store.bucket.beginUpload("shop/" + PACK);
    List<String> before = store.bucket.keysOfVersions();
    Pruning pruning = pruningOf(1);

    Sweep.Result predicted = Sweep.after(pruning, pruning.plan(), true);

    assertThat(store.bucket.keysOfVersions()).isEqualTo(before);
    assertThat(store.bucket.keysOfUploads()).hasSize(1);
    assertThat(prune(1).freedBytes()).as("with its own marks").isBetween(predicted.freedBytes(), predicted.freedBytes() + 100);
  }

  private void open(Habit... habits) throws IOException {
    node = new FakeFileNode();
    store = new MockStore(habits);
    CaOption unset = new CaOption("--s3-cacert", Optional.empty());
    repository = new Repository(S3Storage.open("s3://backups/shop", List.of(), unset, store.environment(), NOWHERE));
  }

  /** It shares no pack with earlier backups. */
  private Manifest backUp() throws IOException, InterruptedException {
    node.write(0, 20);
    return node.backUp(repository.storage());
  }

  private Pruning pruningOf(int keptBackups) {
    return new Pruning(repository, new Retention(keptBackups, 0, 0, 0), QUIET);
  }

  private Sweep.Result prune(int keptBackups) throws IOException, InterruptedException {
    Pruning pruning = pruningOf(keptBackups);
    return Sweep.after(pruning, pruning.run(), false);
  }

  private void assertIntact() throws IOException {
    StringWriter out = new StringWriter();
    assertThat(new RepositoryVerify(repository, true, false, new PrintWriter(out), NOWHERE).run(repository.ids()))
        .as(out::toString).isTrue();
  }

  /** Restores an object from the middle of a pack, into a node that only records what it gets. */
  private void assertRestores(Manifest backup) throws IOException, InterruptedException {
    Piece piece = new Piece(node.objects.get("o015"), 0, FakeFileNode.OBJECT_BYTES);
    List<byte[]> received = new CopyOnWriteArrayList<>();
    HttpServer target = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/", exchange -> {
      received.add(exchange.getRequestBody().readAllBytes());
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write("{}".getBytes(StandardCharsets.UTF_8));
      exchange.close();
    });
    target.start();
    try (SliceIndex index = repository.index(backup)) {
      PartsApi cluster = new PartsApi(CommandLine.populateCommand(new Target(),
          "--endpoint=http://127.0.0.1:" + target.getAddress().getPort()).endpoints.open(), Duration.ZERO, NOWHERE);
      assertThat(new PieceUpload(cluster, backup.id(), index, new SliceReader(repository.storage()), QUIET).send(List.of(piece))).isEmpty();
    } finally {
      target.stop(0);
    }
    byte[] bytes = new byte[piece.length()];
    new Random(piece.chunk()).nextBytes(bytes);
    ByteBuffer expected = ByteBuffer.allocate(PieceLists.PIECE_BYTES + bytes.length);
    PieceLists.put(expected, piece);
    assertThat(received).containsExactly(expected.put(bytes).array());
  }
}
