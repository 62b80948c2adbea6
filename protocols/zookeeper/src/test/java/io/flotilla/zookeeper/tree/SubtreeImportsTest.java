package io.flotilla.zookeeper.tree;

import static io.flotilla.zookeeper.tree.TreeDriver.createZnode;
import static io.flotilla.zookeeper.tree.TreeDriver.delete;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.zookeeper.tree.TreeCommand.BeginSubtreeImport;
import io.flotilla.zookeeper.tree.TreeCommand.FinishImport;
import io.flotilla.zookeeper.tree.TreeCommand.ImportPage;
import io.flotilla.zookeeper.tree.TreeReply.ImportRefused;
import io.flotilla.zookeeper.tree.TreeReply.ImportState;
import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.Bodies;
import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Opcode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SetWatches;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubtreeImportsTest {
  private static final long ZXID = 7L << 32;
  private static final SavedZnode TOP = znode("/apps/a", 1);
  private static final SavedZnode CHILD = znode("/apps/a/b", 100_000);

  private TreeDriver tree = new TreeDriver(TreeStateMachine.HISTORY_BYTES);
  private Attachment session;

  @BeforeEach
  void createParent() {
    tree.machine.useLevel(7);
    session = tree.open();
    tree.write(session, createZnode("/apps", 0), createZnode("/ephemeral", 1), createZnode("/container", 4));
  }

  @Test
  void theSubtreeAppearsAtTheEndWithItsEventsAndAHigherZxid() {
    stage(TOP, CHILD);
    assertThat(tree.exists(tree.open(), TOP.path())).isFalse();
    assertThat(tree.apply(new TreeCommand.KeepView(1))).isEqualTo(new TreeReply.Done());
    Position before = Position.after(tree.summary().zxid());

    assertThat(finish(TOP, CHILD)).isInstanceOf(ImportState.class);

    TreeReply.Page page = (TreeReply.Page) tree.ask(new TreeQuery.ChangesAfter(before)).orElseThrow();
    assertThat(page.changes()).allMatch(change -> change.zxid() == ZXID + 1).extracting(change -> change.type() + " " + change.path())
        .containsExactly("CREATED /apps/a", "CHILDREN_CHANGED /apps/a", "CHILDREN_CHANGED /apps", "CREATED /apps/a/b");
    assertThat(tree.write(session, delete("/apps"), delete("/apps/a"), createZnode("/apps/a/n-", 2)))
        .containsExactly(ErrorCode.NOT_EMPTY, ErrorCode.NOT_EMPTY, ErrorCode.OK);
    assertThat(tree.exists(session, "/apps/a/n-0000000041")).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"7, SET", "8, DATA_CHANGED"})
  void fromLevel8AWatchOfAnEarlierZnodeFiresAtAReconnect(int level, Answer.WatchOutcome outcome) throws IOException {
    tree.machine.useLevel(level);
    stage(TOP, CHILD);
    finish(TOP, CHILD);
    tree = tree.restored();

    assertThat(watchAgain(ZXID)).containsExactly(outcome, outcome, Answer.WatchOutcome.SET);
    assertThat(watchAgain(ZXID + 1)).containsOnly(Answer.WatchOutcome.SET);
    tree.write(session, delete(CHILD.path()), delete(TOP.path()));
    assertThat(tree.snapshot()).asString(UTF_8).doesNotContain(TOP.path());
  }

  private List<Answer.WatchOutcome> watchAgain(long seenZxid) {
    SetWatches request = new SetWatches(seenZxid, List.of(TOP.path(), CHILD.path(), "/apps"), List.of(), List.of());
    return tree.read(session, TreeDriver.operation(Opcode.SET_WATCHES, Bodies.of(request))).getFirst().watches();
  }

  @ParameterizedTest
  @CsvSource({"/apps, exists already", "/none/a, parent must exist", "/ephemeral/a, persistent", "/container/a, persistent",
      "/, valid path", "/zookeeper/quota/a, outside /zookeeper", "/apps/, valid path", "apps, valid path"})
  void aTargetNeedsAFreePlace(String target, String reason) {
    assertThat(tree.apply(new BeginSubtreeImport(1, 11, target, false))).isNotInstanceOf(ImportState.class).asString().contains(reason);
  }

  @ParameterizedTest
  @CsvSource({"/", "/zookeeper", "/apps", "/apps/b", "/apps/ab", "/apps/a"})
  void aPageHasOnlyNewZnodesBelowTheTarget(String path) {
    stage(TOP);

    assertThat(tree.apply(new ImportPage(1, 1, List.of(znode(path, 1))))).isInstanceOf(TreeReply.Malformed.class);
  }

  @Test
  void theEndChecksThePlaceAgain() {
    stage();
    assertThat(finish()).isEqualTo(new ImportRefused("the import has no znodes"));
    tree.apply(new ImportPage(1, 0, List.of(TOP)));
    tree.write(session, delete("/apps"));

    assertThat(finish(TOP)).isInstanceOf(ImportRefused.class);
  }

  @Test
  void aQuotaCountsTheSubtreeAndMayRefuseIt() {
    tree.write(session, createZnode("/zookeeper/quota/apps", 0), createZnode("/zookeeper/quota/apps/zookeeper_limits", 0),
        createZnode("/zookeeper/quota/apps/zookeeper_stats", 0), limit("countHardLimit=2"));
    stage(TOP, CHILD);
    assertThat(finish(TOP, CHILD)).isEqualTo(new ImportRefused("znode '/apps/a': the subtree would exceed its quota"));
    tree.write(session, limit("countHardLimit=3"));
    finish(TOP, CHILD);

    var use = (TreeReply.Data) tree.ask(new TreeQuery.GetData("/zookeeper/quota/apps/zookeeper_stats")).orElseThrow();
    assertThat(use.bytes()).asString(UTF_8).isEqualTo("count=3,bytes=100001");
  }

  @Test
  void onlyAnImportIntoTheSameTargetTakesOver() {
    stage(TOP);

    assertThat(tree.apply(new BeginSubtreeImport(2, 12, "/apps/b", false))).asString().contains("another import is in progress");
    assertThat(tree.apply(new BeginSubtreeImport(2, 12, TOP.path(), false))).isInstanceOf(ImportState.class);
    assertThat(finish(TOP)).isInstanceOf(ImportRefused.class);
  }

  @Test
  void anAbandonedImportExpiresAndFreesItsMemory() {
    tree.apply(new TreeCommand.Close(session));
    long emptyBytes = tree.machine.sizeBytes();
    long patienceMillis = StagedSubtree.PATIENCE.toMillis();
    stage(TOP);
    tree.sweepAt(patienceMillis - 1);
    tree.apply(new ImportPage(1, 1, List.of(CHILD)));
    tree.sweepAt(patienceMillis);
    assertThat(tree.machine.sizeBytes()).isGreaterThan(3L * CHILD.dataBytes());
    assertThat(tree.machine.alarm()).isPresent();

    tree.sweepAt(2 * patienceMillis);

    assertThat(tree.machine.sizeBytes()).isEqualTo(emptyBytes);
    assertThat(tree.machine.alarm()).isEmpty();
    assertThat(finish(TOP, CHILD)).isEqualTo(new ImportRefused("the import 1 was given up"));
  }

  @Test
  void aCopyOfAnyStepChangesNothingAlsoAfterASnapshot() throws IOException {
    List<TreeCommand> steps = List.of(new BeginSubtreeImport(1, 11, "/apps/old", false), new TreeCommand.GiveUpImport(1),
        new BeginSubtreeImport(2, 12, TOP.path(), false), new ImportPage(2, 0, List.of(TOP)), new ImportPage(2, 1, List.of(CHILD)),
        new FinishImport(2, Tally.EMPTY.plus(TOP).plus(CHILD), 0));
    for (int done = 1; done <= steps.size(); done++) {
      assertThat(tree.apply(steps.get(done - 1))).isInstanceOf(ImportState.class);
      byte[] before = tree.snapshot();
      tree = tree.restored();
      tree.machine.useLevel(7);

      steps.subList(0, done).forEach(tree::apply);
      assertThat(tree.snapshot()).isEqualTo(before);
    }
    assertThat(tree.exists(session, CHILD.path())).isTrue();
  }

  private void stage(SavedZnode... znodes) {
    tree.apply(new BeginSubtreeImport(1, 11, TOP.path(), true));
    assertThat(tree.apply(new ImportPage(1, 0, List.of(znodes)))).isInstanceOf(ImportState.class);
  }

  private TreeReply finish(SavedZnode... znodes) {
    Tally tally = Tally.EMPTY;
    for (SavedZnode znode : znodes) {
      tally = tally.plus(znode);
    }
    return tree.apply(new FinishImport(1, tally, 0));
  }

  private static Run.Operation limit(String text) {
    return TreeDriver.operation(Opcode.SET_DATA,
        Bodies.of(new SetDataRequest("/zookeeper/quota/apps/zookeeper_limits", text.getBytes(UTF_8), -1)));
  }

  private static SavedZnode znode(String path, int bytes) {
    return new SavedZnode(path, Optional.of(new byte[bytes]), Acl.OPEN, ZnodeKind.PERSISTENT, new Znode.Stamp(5, 1_000),
        new Znode.Stamp(ZXID, 2_000), 3, 2, 41, 9, 0);
  }
}
