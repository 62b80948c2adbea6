package io.flotilla.zookeeper.tree;

import static io.flotilla.zookeeper.tree.TreeDriver.createZnode;
import static io.flotilla.zookeeper.tree.TreeDriver.delete;
import static io.flotilla.zookeeper.tree.TreeDriver.login;
import static io.flotilla.zookeeper.tree.TreeDriver.setData;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.flotilla.zookeeper.tree.TreeCommand.BeginImport;
import io.flotilla.zookeeper.tree.TreeCommand.FinishImport;
import io.flotilla.zookeeper.tree.TreeCommand.GiveUpImport;
import io.flotilla.zookeeper.tree.TreeCommand.ImportPage;
import io.flotilla.zookeeper.tree.TreeReply.ImportRefused;
import io.flotilla.zookeeper.tree.TreeReply.ImportState;
import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Identity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Imports, and the views that backups read. */
class ImportsTest {
  private static final long ZXID = 7L << 32;
  private static final SavedZnode A = znode("/a");
  private static final SavedZnode B = znode("/a/b");

  private TreeDriver tree = new TreeDriver(TreeStateMachine.HISTORY_BYTES);

  @Test
  void noSessionBeginsOrExpiresUntilTheChecksumConfirmsTheLastPage() {
    tree.apply(new BeginImport(1, 0, 11));
    tree.apply(new ImportPage(1, 0, List.of(A)));
    TreeCommand.Login fromZooKeeper = new TreeCommand.Login(new byte[] {1}, 4_000, 1, ZXID);

    assertThat(tree.apply(new TreeCommand.Open(fromZooKeeper, 9))).isEqualTo(new TreeReply.Importing());
    assertThat(tree.apply(new TreeCommand.Attach(5, login(1)))).isEqualTo(new TreeReply.Importing());
    assertThat(tree.apply(new TreeCommand.KeepView(1))).isEqualTo(new TreeReply.Importing());
    assertThat(tree.apply(new FinishImport(1, tallyOf(A, B), ZXID))).isInstanceOf(ImportRefused.class);
    assertThat(tree.apply(new FinishImport(1, tallyOf(znode("/other")), ZXID))).isInstanceOf(ImportRefused.class);
    tree.apply(new FinishImport(1, tallyOf(A), ZXID));
    assertThat(tree.apply(new TreeCommand.Open(fromZooKeeper, 9))).isInstanceOf(TreeReply.Attached.class);
  }

  @Test
  void theTreeCountsTheChildrenAndContinuesTheSequence() {
    load(znode("/"), A, B);
    Attachment session = tree.open();

    assertThat(tree.write(session, delete("/a"), delete("/a/b"), createZnode("/a/n-", 2)))
        .containsExactly(ErrorCode.NOT_EMPTY, ErrorCode.OK, ErrorCode.OK);
    assertThat(tree.exists(session, "/a/n-0000000041")).isTrue();
    assertThat(tree.summary().zxid()).isEqualTo(ZXID + 2);
  }

  @Test
  void theCounterOfSequentialNamesWrapsToNegativeNumbers() {
    load(new SavedZnode("/a", A.data(), A.acl(), A.kind(), A.created(), A.modified(), 0, 0, Integer.MAX_VALUE, 9, 0));
    Attachment session = tree.open();

    tree.write(session, createZnode("/a/n-", 2), createZnode("/a/n-", 2), createZnode("/a/n-", 2));

    assertThat(List.of("/a/n-2147483647", "/a/n--2147483648", "/a/n--2147483647")).allMatch(path -> tree.exists(session, path));
  }

  @Test
  void aCopyOfAnyStepChangesNothingAtAnyLaterTimeAlsoAfterASnapshot() throws IOException {
    List<TreeCommand> steps = List.of(new BeginImport(1, 0, 11), new ImportPage(1, 0, List.of(znode("/old"))),
        new GiveUpImport(1), new BeginImport(2, 0, 12), new ImportPage(2, 0, List.of(znode("/older"))),
        new BeginImport(3, 0, 13), new ImportPage(3, 0, List.of(A)), new ImportPage(3, 1, List.of(B)),
        new FinishImport(3, tallyOf(A, B), ZXID));
    for (int done = 1; done <= steps.size(); done++) {
      TreeReply reply = tree.apply(steps.get(done - 1));
      byte[] before = tree.snapshot();
      tree = tree.restored();

      assertThat(reply).isInstanceOf(ImportState.class).isEqualTo(tree.apply(steps.get(done - 1)));
      steps.subList(0, done).forEach(tree::apply);
      assertThat(tree.snapshot()).isEqualTo(before);
    }
    assertThat(tree.apply(new GiveUpImport(3))).isEqualTo(new ImportRefused("the import 3 has finished"));
    assertThat(tree.summary().znodes()).isEqualTo(6);
  }

  @Test
  void ofTwoImportsThatBeginTogetherOneIsRefused() {
    tree.apply(new BeginImport(1, 0, 11));

    assertThat(tree.apply(new BeginImport(1, 0, 12))).isInstanceOf(ImportRefused.class);
  }

  @Test
  void aTreeIsUnusedOnlyWithoutZnodesSessionsAndDataAndALateBeginDoesNotCloseIt() {
    Attachment session = tree.open();
    assertThat(tree.apply(new BeginImport(1, 0, 11))).isEqualTo(new ImportRefused("the tree is in use: it has open sessions (1)"));
    tree.write(session, createZnode("/a", 0), setData("/", 1));
    tree.apply(new TreeCommand.Close(session));
    assertThat(state().whyUsed()).contains("it has znodes besides / and those of /zookeeper (1)");
    writeInOwnSession(delete("/a"));
    assertThat(state().whyUsed()).contains("/ has data or another ACL");
    writeInOwnSession(setData("/", 0));

    assertThat(tree.apply(new BeginImport(1, 0, 11))).isInstanceOf(ImportRefused.class);
    assertThat(tree.apply(new BeginImport(1, state().zxid(), 11))).isInstanceOf(ImportState.class);
  }

  @Test
  void givingUpFreesTheMemoryAndOpensTheTree() {
    long emptyBytes = tree.machine.sizeBytes();
    tree.apply(new BeginImport(1, 0, 11));
    tree.apply(new ImportPage(1, 0, List.of(znode("/a", 100_000, Acl.OPEN, ZnodeKind.PERSISTENT, 0))));
    assertThat(tree.machine.sizeBytes()).isGreaterThan(100_000);

    tree.apply(new GiveUpImport(1));

    assertThat(tree.machine.sizeBytes()).isEqualTo(emptyBytes);
    assertThat(tree.exists(tree.open(), "/a")).isFalse();
  }

  @Test
  void aFeedFromBeforeTheImportGetsItsChangesAndThenJumps() {
    writeInOwnSession(createZnode("/a", 1));
    load(A);
    writeInOwnSession(setData("/a", 1));

    TreeReply.Page page = (TreeReply.Page) tree.ask(new TreeQuery.ChangesAfter(Position.after(1))).orElseThrow();

    assertThat(page.changes()).extracting(TreeChange::zxid).containsExactly(2L, 2L, ZXID + 1);
    assertThat(page.next()).isEqualTo(Position.after(ZXID + 2));
  }

  @Test
  void theZxidEndsAboveThatOfTheTreeAndNotBelowThatOfAZnode() {
    tree.apply(new BeginImport(1, 0, 11));
    tree.apply(new FinishImport(1, Tally.EMPTY, 0));
    assertThat(state().zxid()).isEqualTo(1);

    tree.apply(new BeginImport(2, 1, 12));
    tree.apply(new ImportPage(2, 0, List.of(A)));
    tree.apply(new FinishImport(2, tallyOf(A), 0));
    assertThat(state().zxid()).isEqualTo(A.childrenZxid());
  }

  @Test
  void aTtlKeepsItsAgeAndAContainerGetsItsWholeDelay() {
    tree.timeMillis = 50;
    load(znode("/ttl", 0, Acl.OPEN, new ZnodeKind.Ttl(1_000), 900), znode("/box", 0, Acl.OPEN, new ZnodeKind.Container(500), 0));

    assertThat(IntStream.of(149, 150, 549, 550).mapToObj(millis -> {
      tree.sweepAt(millis);
      return tree.summary().znodes();
    })).containsExactly(6L, 5L, 5L, 4L);
  }

  static Stream<Arguments> badZnodes() {
    List<Acl> large = List.of(new Acl(Acl.ALL, new Identity("sasl", "u".repeat(NewAcls.MAX_BYTES - 20))));
    return Stream.of(arguments(znode("/a/../b"), "not valid"), arguments(znode(""), "not valid"), arguments(A, "twice"),
        arguments(znode("/x/y"), "parent"), arguments(znode("/x", 0, List.of(), ZnodeKind.PERSISTENT, 0), "must have an entry"),
        arguments(znode("/long-path", 0, large, ZnodeKind.PERSISTENT, 0), "the path and the ACL"),
        arguments(znode("/x", 0, Acl.OPEN, new ZnodeKind.Ephemeral(1), 0), "ephemeral"),
        arguments(znode("/", 0, Acl.OPEN, new ZnodeKind.Ttl(1), 0), "persistent"),
        arguments(znode("/x", 0, Acl.OPEN, new ZnodeKind.Ttl(Long.MAX_VALUE), 0), "TTL"),
        arguments(znode("/x", 0, Acl.OPEN, new ZnodeKind.Container(-1), 0), "delay"),
        arguments(znode("/x", 0, Acl.OPEN, new ZnodeKind.Ttl(5), Long.MIN_VALUE), "age"));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("badZnodes")
  void aPageWithABadZnodeChangesNothing(SavedZnode bad, String reason) throws IOException {
    tree.apply(new BeginImport(1, 0, 11));
    byte[] before = tree.snapshot();

    assertThat(((TreeReply.Malformed) tree.apply(new ImportPage(1, 0, List.of(A, bad)))).reason()).contains(reason);
    assertThat(tree.snapshot()).isEqualTo(before);
  }

  @Test
  void afterRandomPagesEveryZnodeCanBeDeletedFromTheLeavesUp() {
    for (int seed = 0; seed < 100; seed++) {
      Random random = new Random(seed);
      tree = new TreeDriver(TreeStateMachine.HISTORY_BYTES);
      tree.apply(new BeginImport(1, 0, 11));
      for (int page = 0; page < 60; page++) {
        List<SavedZnode> znodes = Stream.generate(() -> znode(randomPath(random))).limit(random.nextInt(3)).toList();
        tree.apply(new ImportPage(1, state().attempt().loaded().znodes() + random.nextInt(-1, 2), znodes));
      }
      tree.apply(new FinishImport(1, state().attempt().loaded(), ZXID));
      Attachment session = tree.open();
      List<String> paths = backUp().stream().map(SavedZnode::path).filter(path -> !Paths.isBuiltIn(path)).toList();

      for (String path : paths) {
        boolean hasChild = paths.stream().anyMatch(other -> Paths.parentOf(other).equals(path));
        assertThat(!hasChild || tree.write(session, delete(path)).contains(ErrorCode.NOT_EMPTY)).as("seed %s", seed).isTrue();
      }
      for (String path : paths.reversed()) {
        assertThat(tree.write(session, delete(path))).as("seed %s", seed).containsExactly(ErrorCode.OK);
      }
      assertThat(tree.summary().znodes()).isEqualTo(4);
    }
  }

  private static String randomPath(Random random) {
    List<String> parts = List.of("/a", "/a", "/a!", "/b", "/zookeeper", "/", "\0");
    return String.join("", random.ints(random.nextInt(4), 0, parts.size()).mapToObj(parts::get).toList());
  }

  @Test
  void aViewKeepsItsMomentAndItsPagesCanBeImported() {
    Attachment session = tree.open();
    for (String path : List.of("/a", "/a/b", "/a!", "/a/b/c")) {
      tree.write(session, createZnode(path, 0), setData(path, 300_000), createZnode(path + "/e", 1));
    }
    tree.apply(new TreeCommand.KeepView(1));
    tree.write(session, createZnode("/later", 0), setData("/a", 1));
    List<SavedZnode> saved = backUp(); // Sends a copy of the command.

    assertThat(saved).extracting(SavedZnode::path).containsExactlyInAnyOrder("/", "/a", "/a/b", "/a!", "/a/b/c",
        "/zookeeper", "/zookeeper/config", "/zookeeper/quota");
    assertThat(saved.stream().mapToInt(SavedZnode::dataBytes).sum()).isEqualTo(4 * 300_000);
    assertThat(readView(Optional.of("/"), 300_000)).isInstanceOf(TreeReply.ZnodeTooLarge.class);
    tree = new TreeDriver(TreeStateMachine.HISTORY_BYTES);
    load(saved.toArray(SavedZnode[]::new));
    assertThat(tallyOf(backUp().toArray(SavedZnode[]::new))).isEqualTo(tallyOf(saved.toArray(SavedZnode[]::new)));
  }

  @Test
  void aViewIsDroppedWhenTheZnodesThatOnlyItNeedsAreTooLarge() {
    tree = new TreeDriver(new TreeStateMachine(TreeStateMachine.Limits.USUAL, 15_000));
    Attachment session = tree.open();
    tree.write(session, createZnode("/a", 0), setData("/a", 10_000), createZnode("/b", 0), setData("/b", 10_000));
    tree.apply(new TreeCommand.KeepView(1));
    TreeQuery first = new TreeQuery.ReadView(1, Optional.empty(), Long.MAX_VALUE);

    tree.write(session, setData("/a", 10_000), setData("/a", 10_000));
    tree.apply(new TreeCommand.ReleaseView(2));
    assertThat(tree.ask(first)).containsInstanceOf(TreeReply.ViewPage.class);
    tree.write(session, setData("/b", 1));
    assertThat(tree.ask(first)).containsInstanceOf(TreeReply.ViewLost.class);
  }

  private List<SavedZnode> backUp() {
    tree.apply(new TreeCommand.KeepView(1));
    List<SavedZnode> all = new ArrayList<>();
    Optional<String> after = Optional.empty();
    while (all.addAll(((TreeReply.ViewPage) readView(after, Long.MAX_VALUE)).znodes())) {
      after = Optional.of(all.getLast().path());
    }
    return all;
  }

  private TreeReply readView(Optional<String> after, long maxBytes) {
    return tree.ask(new TreeQuery.ReadView(1, after, maxBytes)).orElseThrow();
  }

  private void load(SavedZnode... znodes) {
    tree.apply(new BeginImport(1, state().zxid(), 11));
    tree.apply(new ImportPage(1, 0, List.of(znodes)));
    assertThat(tree.apply(new FinishImport(1, tallyOf(znodes), ZXID))).isInstanceOf(ImportState.class);
  }

  private void writeInOwnSession(Run.Operation operation) {
    Attachment session = tree.open();
    tree.write(session, operation);
    tree.apply(new TreeCommand.Close(session));
  }

  private ImportState state() {
    return (ImportState) tree.ask(new TreeQuery.DescribeImport()).orElseThrow();
  }

  private static Tally tallyOf(SavedZnode... znodes) {
    Tally tally = Tally.EMPTY;
    for (SavedZnode znode : znodes) {
      tally = tally.plus(znode);
    }
    return tally;
  }

  private static SavedZnode znode(String path) {
    return znode(path, 1, Acl.OPEN, ZnodeKind.PERSISTENT, 0);
  }

  private static SavedZnode znode(String path, int bytes, List<Acl> acl, ZnodeKind kind, long ageMillis) {
    return new SavedZnode(path, Optional.of(new byte[bytes]), acl, kind, new Znode.Stamp(5, 1_000),
        new Znode.Stamp(6, 2_000), 3, 2, 41, 9, ageMillis);
  }
}
