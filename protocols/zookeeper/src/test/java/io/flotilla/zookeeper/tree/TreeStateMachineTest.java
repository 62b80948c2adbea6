package io.flotilla.zookeeper.tree;

import static io.flotilla.zookeeper.tree.TreeDriver.CONTAINER_DELAY_MILLIS;
import static io.flotilla.zookeeper.tree.TreeDriver.TIMEOUT_MILLIS;
import static io.flotilla.zookeeper.tree.TreeDriver.createZnode;
import static io.flotilla.zookeeper.tree.TreeDriver.delete;
import static io.flotilla.zookeeper.tree.TreeDriver.login;
import static io.flotilla.zookeeper.tree.TreeDriver.operation;
import static io.flotilla.zookeeper.tree.TreeDriver.setData;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.flotilla.raft.machine.StateView;
import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.Bodies;
import io.flotilla.zookeeper.wire.Bodies.Part;
import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Identity;
import io.flotilla.zookeeper.wire.Opcode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What no client can compare with a real ZooKeeper: repeated commands, the group's time, snapshots and pages. */
class TreeStateMachineTest {
  private static final int PERSISTENT = 0;
  private static final int EPHEMERAL = 1;
  private static final int SEQUENTIAL = 2;
  private static final int CONTAINER = 4;
  private static final int TTL = 5;

  private final TreeDriver tree = new TreeDriver(TreeStateMachine.HISTORY_BYTES);
  private final Attachment session = tree.open();

  @Test
  void theZxidRisesOnlyOnceAllSessionsHaveEnded() {
    TreeDriver copy = new TreeDriver(TreeStateMachine.HISTORY_BYTES);
    TreeCommand raise = new TreeCommand.RaiseZxid(1_000_000);
    IntStream.range(0, 1_001).forEach(_ -> copy.open());
    copy.machine.useLevel(TreeCommand.RaiseZxid.LEVEL);

    copy.apply(raise);
    assertThat(copy.summary()).extracting(TreeReply.Summary::sessions, TreeReply.Summary::zxid).containsExactly(1L, 1_000L);
    copy.apply(raise);
    assertThat(copy.summary()).extracting(TreeReply.Summary::sessions, TreeReply.Summary::zxid).containsExactly(0L, 1_000_000L);
  }

  @Test
  void aMixedBatchEndsBeforeTheReadThatDoesNotFitAndKeepsItsAnswersInASnapshot() throws IOException {
    tree.machine.useLevel(5);
    Run.Operation read = operation(Opcode.GET_DATA, Bodies.of(new GetDataRequest("/a", true)));
    TreeCommand mixed = new TreeCommand.WriteAndRead(
        tree.nextWrite(session, createZnode("/a", PERSISTENT), read, setData("/a", 500), read, read, delete("/a")), 1_000);

    TreeReply.Answers reply = (TreeReply.Answers) tree.apply(mixed);

    assertThat(reply.answers()).extracting(Answer::zxid).containsExactly(1L, 1L, 2L, 2L);
    assertThat(reply.answers().getLast()).usingRecursiveComparison().isEqualTo(tree.read(session, read).getFirst());
    tree.write(tree.open(), setData("/a", 1));
    TreeDriver restored = tree.restored();
    restored.machine.useLevel(5);
    assertThat(restored.apply(mixed)).usingRecursiveComparison().isEqualTo(reply);
    assertThat(restored.snapshot()).isEqualTo(tree.snapshot());
  }

  @Test
  void onlyAMixedBatchAnswersReadsAndOnlySimpleOnes() {
    tree.machine.useLevel(5);
    byte[] root = Bodies.of(new GetDataRequest("/", false));
    assertThat(tree.write(session, operation(Opcode.GET_DATA, root))).containsExactly(ErrorCode.MARSHALLING_ERROR);

    TreeCommand.Write count = tree.nextWrite(session, operation(Opcode.GET_ALL_CHILDREN_NUMBER, root));
    TreeReply.Answers reply = (TreeReply.Answers) tree.apply(new TreeCommand.WriteAndRead(count, 1_000));

    assertThat(reply.answers()).extracting(Answer::error).containsExactly(ErrorCode.MARSHALLING_ERROR);
  }

  @Test
  void aRepeatedRunGetsItsAnswersAgainAndAnOlderOneHasNoEffect() {
    TreeCommand first = tree.nextWrite(session, createZnode("/n-", SEQUENTIAL));
    TreeReply answers = tree.apply(first);

    assertThat(tree.apply(first)).usingRecursiveComparison().isEqualTo(answers);
    tree.write(session, createZnode("/n-", SEQUENTIAL));
    assertThat(tree.apply(first)).isEqualTo(new TreeReply.Superseded());
    assertThat(tree.summary().zxid()).isEqualTo(2);
  }

  @Test
  void aLateAttachNeverRestoresAnOldEpoch() {
    TreeReply moved = tree.apply(new TreeCommand.Attach(session.sessionId(), login(2)));

    assertThat(tree.apply(new TreeCommand.Attach(session.sessionId(), login(2)))).isEqualTo(moved);
    tree.apply(new TreeCommand.Attach(session.sessionId(), login(1)));
    assertThat(tree.apply(tree.nextWrite(session, createZnode("/late", PERSISTENT)))).isEqualTo(new TreeReply.Superseded());
    assertThat(tree.apply(new TreeCommand.Close(session))).isEqualTo(new TreeReply.Superseded());
    assertThat(tree.apply(new TreeCommand.Renew(List.of(session)))).isEqualTo(new TreeReply.Renewed(List.of(session)));
  }

  @Test
  void aLateOpenGetsANewIdAlsoFromARestoredReplica() throws IOException {
    TreeCommand open = new TreeCommand.OpenAt(new TreeCommand.Open(login(2), 9), 1_000_000);
    tree.machine.useLevel(7);
    Attachment first = ((TreeReply.Attached) tree.apply(open)).attachment();
    tree.apply(new TreeCommand.Close(first));
    TreeDriver restored = tree.restored();
    restored.machine.useLevel(7);

    assertThat(first.sessionId()).isEqualTo(1_000_000);
    assertThat(((TreeReply.Attached) restored.apply(open)).attachment().sessionId()).isEqualTo(1_000_001);
  }

  @Test
  void aWrongPasswordOrAZxidFromTheFutureMeansExpired() {
    var wrongPassword = new TreeCommand.Login(new byte[] {2}, TIMEOUT_MILLIS, 2, 0);
    var future = new TreeCommand.Login(new byte[] {1}, TIMEOUT_MILLIS, 2, 1);

    assertThat(tree.apply(new TreeCommand.Attach(session.sessionId(), wrongPassword))).isEqualTo(new TreeReply.Expired());
    assertThat(tree.apply(new TreeCommand.Attach(session.sessionId(), future))).isEqualTo(new TreeReply.Expired());
    assertThat(tree.apply(new TreeCommand.Open(future, 9))).isEqualTo(new TreeReply.Expired());
    assertThat(tree.exists(session, "/")).isTrue();
  }

  @Test
  void aSessionEndsAtItsRenewedDeadlineWithItsZnodesInOneZxid() {
    tree.write(session, createZnode("/a", EPHEMERAL), createZnode("/b", EPHEMERAL));
    tree.timeMillis = 1_000;
    tree.apply(new TreeCommand.Renew(List.of(session)));

    assertThat(tree.machine.alarm().orElseThrow().timeMillis()).isEqualTo(1_000 + TIMEOUT_MILLIS);
    tree.sweepAt(999 + TIMEOUT_MILLIS);
    assertThat(tree.summary().ephemerals()).isEqualTo(2);
    tree.sweepAt(1_000 + TIMEOUT_MILLIS);
    assertThat(tree.summary()).isEqualTo(new TreeReply.Summary(3, 4, 0, 0, 1, new TreeStateMachine(0).sizeBytes()));
    assertThat(tree.machine.alarm()).isEmpty();
  }

  @Test
  void aContainerEndsOnlyAfterItsLastChildAndTheDelay() {
    tree.write(session, createZnode("/unused", CONTAINER), createZnode("/used", CONTAINER), createZnode("/used/child", PERSISTENT));
    tree.sweepAt(2_000);
    tree.write(session, delete("/used/child"));

    tree.sweepAt(1_999 + CONTAINER_DELAY_MILLIS);
    assertThat(tree.exists(session, "/used")).isTrue();
    tree.sweepAt(2_000 + CONTAINER_DELAY_MILLIS);
    assertThat(tree.exists(session, "/used")).isFalse();
    assertThat(tree.exists(session, "/unused")).isTrue();
  }

  @Test
  void aTtlCountsFromTheLastDataAndWaitsForTheChildren() {
    tree.write(session, createZnode("/set", TTL, 1_000), createZnode("/parent", TTL, 1_000), createZnode("/parent/child", TTL, 1_400));
    tree.timeMillis = 500;
    tree.write(session, setData("/set", 1));

    tree.sweepAt(1_399);
    assertThat(tree.exists(session, "/parent")).isTrue();
    tree.sweepAt(1_499);
    assertThat(List.of(tree.exists(session, "/set"), tree.exists(session, "/parent"))).containsExactly(true, false);
    tree.sweepAt(1_500);
    assertThat(tree.exists(session, "/set")).isFalse();
  }

  @Test
  void aSweepEndsAtMostAThousandThings() {
    tree.write(session, IntStream.range(0, 1_001).mapToObj(i -> createZnode("/" + i, TTL, 1)).toArray(Run.Operation[]::new));
    tree.sweepAt(1);

    assertThat(tree.summary().znodes()).isEqualTo(5);
    assertThat(tree.machine.alarm().orElseThrow().timeMillis()).isEqualTo(1);
  }

  @Test
  void aMultiThatFailsOrWhoseAnswerIsTooLargeLeavesNoTrace() {
    Part create = new Part(Opcode.CREATE2, new CreateRequest("/e-", null, Bodies.OPEN, EPHEMERAL + SEQUENTIAL));
    Part failing = new Part(Opcode.DELETE, new DeleteRequest("/missing", -1));
    tree.maxAnswerBytes = 1_000;

    assertThat(tree.write(session, operation(Opcode.MULTI, Bodies.multi(List.of(create, failing))),
        operation(Opcode.MULTI, Bodies.multi(Collections.nCopies(20, create))), createZnode("/n-", SEQUENTIAL)))
        .containsExactly(ErrorCode.OK, ErrorCode.MARSHALLING_ERROR, ErrorCode.OK);
    assertThat(changesAfter(tree, 0)).extracting(TreeChange::zxid, TreeChange::path)
        .containsExactly(tuple(1L, "/n-0000000000"), tuple(1L, "/"));
    assertThat(tree.summary().ephemerals()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"6, 130", "7, 522"})
  void theAclsOfOneRequestAreLimitedOnceAuthIsReplaced(int level, int fitting) {
    tree.machine.useLevel(level);
    tree.caller = new Caller(List.of(new Identity(Identity.SASL, "u".repeat(8_000))), false);
    Part create = new Part(Opcode.CREATE, new CreateRequest("/n-", null, List.of(new ACL(Acl.ALL, new Id("auth", ""))), SEQUENTIAL));

    tree.write(session, operation(Opcode.MULTI, Bodies.multi(Collections.nCopies(fitting + 1, create))));
    assertThat(tree.summary().znodes()).isEqualTo(4);
    tree.write(session, operation(Opcode.MULTI, Bodies.multi(Collections.nCopies(fitting, create))));
    assertThat(tree.summary().znodes()).isEqualTo(4 + fitting);
  }

  @ParameterizedTest
  @CsvSource({"6, 10001, 0, false", "7, 10001, 0, true", "6, 3, 500000, false", "7, 3, 500000, true", "7, 5, 500000, false",
      "7, 1, 1100000, false"})
  void fromLevelSevenOnOnlyTheFrameSizeLimitsAMulti(int level, int parts, int nameBytes, boolean isApplied) {
    Part create = new Part(Opcode.CREATE, new CreateRequest("/" + "n".repeat(nameBytes), null, Bodies.OPEN, SEQUENTIAL));
    tree.machine.useLevel(level);
    tree.maxAnswerBytes = 2 << 20;

    tree.write(session, operation(Opcode.MULTI, Bodies.multi(Collections.nCopies(parts, create))));

    assertThat(tree.summary().znodes()).isEqualTo(isApplied ? 4 + parts : 4);
  }

  @Test
  void aMultiOfManyPartsIsSlow() {
    Part delete = new Part(Opcode.DELETE, new DeleteRequest("/a", -1));
    TreeCommand.Write many = tree.nextWrite(session, operation(Opcode.MULTI, Bodies.multi(Collections.nCopies(20_000, delete))));
    TreeCommand.Write few = tree.nextWrite(session, operation(Opcode.MULTI, Bodies.multi(List.of(delete))));

    assertThat(List.<TreeCommand>of(many, new TreeCommand.WriteWithinQuotas(many, Optional.empty(), false)))
        .map(TreeCommand.CODEC::encode).allMatch(tree.machine::isSlowCommand);
    assertThat(List.<TreeCommand>of(few, tree.nextWrite(session, setData("/", 500_000))))
        .map(TreeCommand.CODEC::encode).noneMatch(tree.machine::isSlowCommand);
  }

  @Test
  void aRunOfReadsAnswersAsManyAsFitAndAtLeastOne() {
    Run.Operation large = operation(Opcode.GET_DATA, Bodies.of(new GetDataRequest("/large", true)));
    tree.write(session, createZnode("/large", PERSISTENT), setData("/large", 400_000));
    assertThat(tree.read(session, large, large, large)).hasSize(2);

    tree.maxAnswerBytes = 2 << 20;
    tree.write(session, setData("/large", 1 << 20));
    assertThat(tree.read(session, large, large)).singleElement().extracting(Answer::error).isEqualTo(ErrorCode.OK);

    tree.maxAnswerBytes = 1 << 20;
    assertThat(tree.read(session, large).getFirst()).extracting(Answer::error, Answer::watches)
        .containsExactly(ErrorCode.MARSHALLING_ERROR, List.of());
  }

  @Test
  void eachKindOfLargeAnswerComesInPiecesOfOneMoment() {
    IntStream.range(0, 5).forEach(i -> tree.write(session, createZnode("/" + i + "x".repeat(500_000), EPHEMERAL)));
    GetDataRequest root = new GetDataRequest("/", false);
    Part children = new Part(Opcode.GET_CHILDREN, root);
    tree.maxAnswerBytes = 6 << 20;

    for (Run.Operation read : List.of(operation(Opcode.GET_CHILDREN, Bodies.of(root)), operation(Opcode.GET_CHILDREN2, Bodies.of(root)),
        operation(Opcode.GET_EPHEMERALS, Bodies.of(root)), operation(Opcode.MULTI_READ, Bodies.multi(List.of(children, children))))) {
      byte[] whole = tree.read(session, read).getFirst().body();
      ByteBuffer pieces = ByteBuffer.allocate(whole.length);
      while (pieces.hasRemaining()) {
        pieces.put(((TreeReply.Piece) piece(read, 1, pieces.position())).part().body());
        tree.write(session, createZnode("/0", EPHEMERAL + SEQUENTIAL));
      }
      assertThat(whole.length).isGreaterThan(2_500_000);
      assertThat(Arrays.mismatch(pieces.array(), whole)).isEqualTo(-1);
    }
  }

  @Test
  void anAbandonedLargeAnswerKeepsOthersOutOnlyForAWhile() {
    IntStream.range(0, 9).forEach(i -> tree.write(session, createZnode("/" + i + "x".repeat(500_000), PERSISTENT)));
    Run.Operation read = operation(Opcode.GET_CHILDREN, Bodies.of(new GetDataRequest("/", false)));
    tree.maxAnswerBytes = 6 << 20;

    assertThat(piece(read, 1, 0)).isInstanceOf(TreeReply.Piece.class);
    IntStream.range(0, 5).forEach(_ -> assertThat(piece(read, 2, 0)).isEqualTo(new TreeReply.Busy()));
    assertThat(piece(read, 2, 0)).isInstanceOf(TreeReply.Piece.class);
  }

  @Test
  void onlyTheRequestsThatGrowWithALargeTreeAreSlow() {
    byte[] root = Bodies.of(new GetDataRequest("/", false));
    List<TreeQuery> growing = List.of(new TreeQuery.ReadPiece(runOf(Opcode.GET_CHILDREN, root), 1, 0, 1 << 20),
        new TreeQuery.Read(runOf(Opcode.GET_ALL_CHILDREN_NUMBER, root)), new TreeQuery.Read(runOf(Opcode.GET_EPHEMERALS, root)));
    List<TreeCommand> ending = List.of(new TreeCommand.Sweep(), new TreeCommand.Close(new Attachment(Long.MAX_VALUE, Long.MAX_VALUE)));
    assertThat(growing).map(TreeQuery.CODEC::encode).noneMatch(tree.machine::isSlowQuery);
    assertThat(ending).map(TreeCommand.CODEC::encode).noneMatch(tree.machine::isSlowCommand);

    IntStream.range(0, 5_000).forEach(i -> tree.write(session, createZnode("/" + i + "x".repeat(1_000), EPHEMERAL)));

    assertThat(growing).map(TreeQuery.CODEC::encode).allMatch(tree.machine::isSlowQuery);
    assertThat(ending).map(TreeCommand.CODEC::encode).allMatch(tree.machine::isSlowCommand);
    byte[] malformed = {-1};
    assertThat(List.of(malformed, TreeQuery.CODEC.encode(new TreeQuery.Read(runOf(Opcode.GET_DATA, root)))))
        .noneMatch(tree.machine::isSlowQuery);
    assertThat(List.of(malformed, TreeCommand.CODEC.encode(tree.nextWrite(session, setData("/", 1)))))
        .noneMatch(tree.machine::isSlowCommand);
  }

  private Run runOf(Opcode opcode, byte[] body) {
    return new Run(session, tree.caller, tree.maxAnswerBytes, List.of(operation(opcode, body)));
  }

  private TreeReply piece(Run.Operation read, long token, int offset) {
    Run run = new Run(session, tree.caller, tree.maxAnswerBytes, List.of(read));
    return tree.ask(new TreeQuery.ReadPiece(run, token, offset, 1 << 20)).orElseThrow();
  }

  /** A full group accepts such a {@code multi}. Its answer has 130 KB, although it fails. */
  @ParameterizedTest
  @CsvSource({"2, false", "3, true"})
  void theAnswersThatSessionsKeepAreLimitedFromLevelThreeOn(int level, boolean isLimited) {
    Part missing = new Part(Opcode.DELETE, new DeleteRequest("/missing", -1));
    Run.Operation multi = operation(Opcode.MULTI, Bodies.multi(Collections.nCopies(10_000, missing)));
    tree.machine.useLevel(level);
    TreeCommand small = tree.nextWrite(session, createZnode("/small", PERSISTENT));
    tree.apply(small);

    IntStream.range(0, 70).forEach(_ -> tree.write(tree.open(), multi));

    assertThat(tree.summary().sizeBytes() < 8_500_000).isEqualTo(isLimited);
    assertThat(tree.apply(small)).isInstanceOf(TreeReply.Answers.class);
  }

  @Test
  void pagesThatEndInsideAZxidRepeatAndSkipNothing() {
    List<String> paths = IntStream.range(10, 40).mapToObj(i -> "/" + i + "x".repeat(100_000)).toList();
    paths.forEach(path -> tree.write(session, createZnode(path, EPHEMERAL)));
    tree.apply(new TreeCommand.Close(session));

    var firstPage = (TreeReply.Page) tree.ask(new TreeQuery.ChangesAfter(Position.after(30))).orElseThrow();
    assertThat(firstPage.next()).isEqualTo(new Position(30, 20));
    assertThat(changesAfter(tree, 30).stream().map(TreeChange::path).filter(path -> !path.equals("/")).toList().equals(paths)).isTrue();
    assertThat(changesAfter(tree, 0)).hasSize(120);
  }

  @Test
  void aReplicaSaysSoIfItNoLongerHasAPosition() throws IOException {
    TreeDriver small = new TreeDriver(200);
    small.write(small.open(), createZnode("/" + "a".repeat(100), PERSISTENT), createZnode("/" + "b".repeat(100), PERSISTENT));

    assertThat(small.ask(new TreeQuery.ChangesAfter(Position.after(0)))).contains(new TreeReply.Forgotten(2));
    assertThat(changesAfter(small, 1)).hasSize(2);
    assertThat(small.restored().ask(new TreeQuery.ChangesAfter(Position.after(1)))).contains(new TreeReply.Forgotten(2));
  }

  @Test
  void theEndOfASessionIsRememberedEvenIfItExceedsTheHistory() {
    TreeDriver small = new TreeDriver(1_000);
    Attachment owner = small.open();
    IntStream.range(0, 100).forEach(number -> small.write(owner, createZnode("/" + number, EPHEMERAL)));

    small.apply(new TreeCommand.Close(owner));
    small.write(small.open(), createZnode("/later", PERSISTENT));

    assertThat(changesAfter(small, 100)).hasSize(202);
    assertThat(changesAfter(small, 99)).as("a gateway that is one write behind").hasSize(204);
    small.sweepAt(60_001);
    assertThat(small.ask(new TreeQuery.ChangesAfter(Position.after(100))).orElseThrow()).isInstanceOf(TreeReply.Forgotten.class);
  }

  @Test
  void theEndOfManySessionsIsRememberedInTheMemoryThatItFrees() {
    TreeDriver small = new TreeDriver(1_000);
    IntStream.range(0, 100).forEach(number -> small.write(small.open(), createZnode("/" + number, EPHEMERAL)));

    small.sweepAt(TreeDriver.TIMEOUT_MILLIS);

    assertThat(changesAfter(small, 100)).hasSize(200);
    small.sweepAt(TreeDriver.TIMEOUT_MILLIS + 60_000);
    assertThat(small.ask(new TreeQuery.ChangesAfter(Position.after(100))).orElseThrow()).isInstanceOf(TreeReply.Forgotten.class);
  }

  @Test
  void sessionsThatComeAndGoDoNotExtendTheHistory() {
    TreeDriver small = new TreeDriver(1_000);
    for (int number = 0; number < 100; number++) {
      Attachment owner = small.open();
      small.write(owner, createZnode("/" + number, EPHEMERAL));
      small.apply(new TreeCommand.Close(owner));
    }

    assertThat(small.ask(new TreeQuery.ChangesAfter(Position.after(190))).orElseThrow()).isInstanceOf(TreeReply.Forgotten.class);
  }

  @Test
  void fromLevel8TheTreeAsksForTheAliasesThatItsAclsNeed() throws IOException {
    List<ACL> acl = List.of(new ACL(31, new Id("digest", "ann:" + "x".repeat(44))));
    tree.machine.useLevel(7);
    tree.caller = new Caller(List.of(new Identity("digest", "ann:" + "x".repeat(28))), false);
    assertThat(tree.write(session, operation(Opcode.CREATE, Bodies.of(new CreateRequest("/a", null, acl, PERSISTENT))), setData("/a", 1)))
        .containsExactly(ErrorCode.OK, ErrorCode.NO_AUTH);
    TreeDriver copy = tree.restored();
    copy.machine.useLevel(8);
    copy.caller = tree.caller;

    TreeCommand refused = copy.nextWrite(session, createZnode("/b", PERSISTENT));
    assertThat(copy.apply(refused)).isEqualTo(new TreeReply.NeedsAliases(List.of(new DigestForm("ann", 44))));
    copy.caller = new Caller(List.of(new Identity("digest", "bob:" + "x".repeat(28))), false);
    copy.write(copy.open(), delete("/a"));

    assertThat(copy.apply(refused)).as("a late copy").isEqualTo(new TreeReply.Superseded());
    copy.caller = tree.caller;
    assertThat(copy.exists(session, "/b")).isFalse();
  }

  @Test
  void aLongListOfChildrenFollowsEachChange() throws IOException {
    Run.Operation list = operation(Opcode.GET_CHILDREN, Bodies.of(new GetChildrenRequest("/", false)));
    IntStream.range(0, 1_100).forEach(number -> tree.write(session, createZnode("/" + number, PERSISTENT)));

    for (Run.Operation change : List.of(setData("/5", 1), delete("/7"), createZnode("/5/child", PERSISTENT), createZnode("/new", EPHEMERAL))) {
      tree.write(session, change);
      assertThat(tree.read(session, list, list)).map(Answer::body).containsOnly(tree.restored().read(session, list).getFirst().body());
    }
  }

  @Test
  void znodesShareAnAclUntilTheLastOfThemEnds() {
    List<ACL> acl = List.of(new ACL(31, new Id("digest", "user:" + "x".repeat(1_000))));
    tree.write(session, setData("/", 0));
    long emptyBytes = tree.summary().sizeBytes();

    IntStream.range(0, 10).forEach(number ->
        tree.write(session, operation(Opcode.CREATE, Bodies.of(new CreateRequest("/" + number, null, acl, PERSISTENT)))));
    assertThat(tree.summary().sizeBytes() - emptyBytes).isBetween(2_000L, 3_000L);

    IntStream.range(0, 10).forEach(number -> tree.write(session, delete("/" + number)));
    tree.write(session, setData("/", 0));
    assertThat(tree.summary().sizeBytes()).isEqualTo(emptyBytes);
  }

  @ParameterizedTest
  @CsvSource({"1, true", "3, false"})
  void aCheckEndsIfTooMuchOfItsViewIsReplaced(int replaced, boolean lasts) {
    TreeDriver small = new TreeDriver(new TreeStateMachine(TreeStateMachine.Limits.USUAL, 2_500));
    Attachment writer = small.open();
    IntStream.range(0, 3).forEach(number -> small.write(writer, createZnode("/" + number, PERSISTENT), setData("/" + number, 1_000)));
    var expected = StateView.hashesOf(small.machine);
    try (StateView view = new StateView()) {
      small.machine.offerForCheck(view);

      IntStream.range(0, 30).forEach(number -> small.write(writer, setData("/" + number % replaced, 1_000)));

      if (lasts) {
        assertThat(view.hashes(_ -> { })).isEqualTo(expected);
      } else {
        assertThatThrownBy(() -> view.hashes(_ -> { })).hasMessage(ZnodeView.TOO_LARGE);
      }
    }
  }

  @Test
  void manySmallWritesAskForASnapshotUntilOneIsTaken() throws IOException {
    Run.Operation[] writes = Collections.nCopies(1_000, setData("/", 0)).toArray(Run.Operation[]::new);
    IntStream.range(0, 99).forEach(_ -> tree.write(session, writes));
    assertThat(tree.machine.isReplaySlow()).isFalse();

    tree.write(session, writes);
    assertThat(tree.machine.isReplaySlow()).isTrue();

    assertThat(tree.restored().machine.isReplaySlow()).isFalse();
    assertThat(tree.machine.isReplaySlow()).isFalse();
  }

  @Test
  void aRestoredReplicaContinuesLikeTheOriginal() throws IOException {
    Random random = new Random(1);
    for (int round = 0; round < 50; round++) {
      TreeDriver copy = tree.restored();
      assertThat(copy.summary()).isEqualTo(tree.summary());
      long seed = random.nextLong();
      runRandomCommands(tree, new Random(seed));
      runRandomCommands(copy, new Random(seed));
      assertThat(copy.snapshot()).isEqualTo(tree.snapshot());
      assertThat(copy.machine.alarm().orElseThrow().timeMillis()).isEqualTo(tree.machine.alarm().orElseThrow().timeMillis());
    }
    assertThat(tree.summary().expiredSessions()).isPositive();
  }

  @Test
  void aDamagedOrCutSnapshotIsRefused() throws IOException {
    tree.write(session, createZnode("/a", EPHEMERAL));
    byte[] snapshot = tree.snapshot();
    for (int i = 0; i < snapshot.length; i++) {
      byte[] damaged = snapshot.clone();
      damaged[i] ^= 4;
      for (byte[] bytes : List.of(damaged, Arrays.copyOf(snapshot, i))) {
        assertThatThrownBy(() -> tree.machine.restore(new ByteArrayInputStream(bytes))).isInstanceOf(IOException.class);
      }
    }
  }

  private static void runRandomCommands(TreeDriver tree, Random random) {
    Attachment session = tree.open();
    for (int i = 0; i < 40; i++) {
      String path = "/" + random.nextInt(4) + (random.nextBoolean() ? "" : "/" + random.nextInt(3));
      int flags = random.nextInt(7);
      tree.write(session, switch (random.nextInt(3)) {
        case 0 -> createZnode(path, flags, flags >= TTL ? 1 + random.nextInt(5_000) : -1);
        case 1 -> delete(path);
        default -> setData(path, random.nextInt(10));
      });
      tree.sweepAt(tree.timeMillis + random.nextInt(100));
    }
  }

  private static List<TreeChange> changesAfter(TreeDriver tree, long zxid) {
    List<TreeChange> changes = new ArrayList<>();
    Position position = Position.after(zxid);
    while (tree.ask(new TreeQuery.ChangesAfter(position)).orElse(null) instanceof TreeReply.Page page) {
      changes.addAll(page.changes());
      position = page.next();
    }
    return changes;
  }
}
