package io.flotilla.zookeeper.tree;

import io.flotilla.zookeeper.wire.Bodies;
import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Opcode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.SetDataRequest;

/** Calls a state machine as a replica would, with a time that the test sets. */
final class TreeDriver {
  static final int TIMEOUT_MILLIS = 6_000;
  static final int CONTAINER_DELAY_MILLIS = 1_000;

  final TreeStateMachine machine;
  Caller caller = new Caller(List.of(), false);
  int maxAnswerBytes = 1 << 20;
  long timeMillis;

  private long index;
  private long number;

  TreeDriver(long historyBytes) {
    this(new TreeStateMachine(historyBytes));
  }

  TreeDriver(TreeStateMachine machine) {
    this.machine = machine;
    machine.useLevel(2);
  }

  static TreeCommand.Login login(long token) {
    return new TreeCommand.Login(new byte[] {1}, TIMEOUT_MILLIS, token, 0);
  }

  static Run.Operation createZnode(String path, int flags, long ttlMillis) {
    return operation(Opcode.CREATE_TTL, Bodies.of(new CreateTTLRequest(path, new byte[0], Bodies.OPEN, flags, ttlMillis)));
  }

  static Run.Operation createZnode(String path, int flags) {
    return createZnode(path, flags, -1);
  }

  static Run.Operation delete(String path) {
    return operation(Opcode.DELETE, Bodies.of(new DeleteRequest(path, -1)));
  }

  static Run.Operation setData(String path, int bytes) {
    return operation(Opcode.SET_DATA, Bodies.of(new SetDataRequest(path, new byte[bytes], -1)));
  }

  static Run.Operation operation(Opcode opcode, byte[] body) {
    return new Run.Operation(opcode.number(), body);
  }

  TreeReply apply(TreeCommand command) {
    return TreeReply.CODEC.decodeTrusted(machine.apply(++index, timeMillis, TreeCommand.CODEC.encode(command)));
  }

  Optional<TreeReply> ask(TreeQuery query) {
    return machine.query(TreeQuery.CODEC.encode(query)).map(TreeReply.CODEC::decodeTrusted);
  }

  Attachment open() {
    return ((TreeReply.Attached) apply(new TreeCommand.Open(login(1), Integer.MAX_VALUE))).attachment();
  }

  TreeCommand.Write nextWrite(Attachment session, Run.Operation... operations) {
    return new TreeCommand.Write(new Run(session, caller, maxAnswerBytes, List.of(operations)), ++number, 0, CONTAINER_DELAY_MILLIS);
  }

  List<ErrorCode> write(Attachment session, Run.Operation... operations) {
    return ((TreeReply.Answers) apply(nextWrite(session, operations))).answers().stream().map(Answer::error).toList();
  }

  List<Answer> read(Attachment session, Run.Operation... operations) {
    TreeQuery read = new TreeQuery.Read(new Run(session, caller, maxAnswerBytes, List.of(operations)));
    return ((TreeReply.Answers) ask(read).orElseThrow()).answers();
  }

  boolean exists(Attachment session, String path) {
    return read(session, operation(Opcode.EXISTS, Bodies.of(new ExistsRequest(path, false)))).getFirst().error() == ErrorCode.OK;
  }

  void sweepAt(long millis) {
    timeMillis = millis;
    apply(new TreeCommand.Sweep());
  }

  TreeReply.Summary summary() {
    return (TreeReply.Summary) ask(new TreeQuery.Summarize()).orElseThrow();
  }

  byte[] snapshot() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    machine.snapshot().writeTo(out);
    return out.toByteArray();
  }

  /** Another replica, which has installed this one's snapshot. */
  TreeDriver restored() throws IOException {
    TreeDriver copy = new TreeDriver(TreeStateMachine.HISTORY_BYTES);
    copy.machine.restore(new ByteArrayInputStream(snapshot()));
    copy.index = index;
    copy.number = number;
    copy.timeMillis = timeMillis;
    return copy;
  }
}
