package io.flotilla.scenarios.compatibility;

import io.flotilla.raft.machine.StateMachine;
import io.flotilla.zookeeper.tree.Attachment;
import io.flotilla.zookeeper.tree.Caller;
import io.flotilla.zookeeper.tree.Run;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeStateMachine;
import io.flotilla.zookeeper.wire.Identity;
import io.flotilla.zookeeper.wire.Jute;
import io.flotilla.zookeeper.wire.Opcode;
import java.util.List;
import java.util.stream.Stream;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.MultiHeader;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;

/** A log of ZooKeeper's tree that leaves each kind of znode in its snapshot. Its results are recorded, so it never changes. */
final class TreeSampleLog {
  private static final Caller CALLER = new Caller(List.of(new Identity("ip", "10.0.0.1"), new Identity("sasl", "shop")), false);
  private static final List<ACL> OWN = List.of(new ACL(31, new Id("auth", "")), new ACL(1, new Id("ip", "10.0.0.0/8")));

  private TreeSampleLog() {}

  static StateMachine machine() {
    StateMachine machine = new TreeStateMachine(TreeStateMachine.HISTORY_BYTES);
    machine.useLevel(2);
    return machine;
  }

  /** For a second between the entries. */
  static List<byte[]> entries() {
    Attachment lasting = new Attachment(1, 1);
    Attachment expiring = new Attachment(2, 2);
    Record create = znode("/m-", 2, -1);
    TreeCommand writes = write(lasting, 1, create("/a", 0, -1), create("/a", 0, -1), create("/a/e-", 3, -1), create("/c", 4, -1),
        create("/c/x", 0, -1), create("/ends", 5, 1_000), create("/t-", 6, 60_000), create("/a//b", 0, -1),
        operation(Opcode.SET_DATA, new SetDataRequest("/a", null, 0)), operation(Opcode.DELETE, new DeleteRequest("/c/x", -1)),
        operation(Opcode.SET_ACL, new SetACLRequest("/a", OWN.subList(1, 2), 0)), create("/a/refused", 0, -1));
    return Stream.of(
        new TreeCommand.Open(login(40_000, 1), 2),
        new TreeCommand.Open(login(4_000, 2), 2),
        new TreeCommand.Open(login(4_000, 3), 2),
        writes,
        writes,
        write(expiring, 1, create("/gone", 1, -1)),
        new TreeCommand.Sweep(),
        new TreeCommand.Attach(1, login(30_000, 4)),
        new TreeCommand.Renew(List.of(lasting, expiring, new Attachment(1, 8))),
        write(new Attachment(1, 8), 1, operation(Opcode.MULTI, part(Opcode.CREATE_TTL), create, end()),
            operation(Opcode.MULTI, part(Opcode.CREATE_TTL), create, part(Opcode.DELETE), new DeleteRequest("/c", 7), end())),
        new TreeCommand.Close(expiring))
        .map(TreeCommand.CODEC::encode).toList();
  }

  private static TreeCommand.Login login(int timeoutMillis, long token) {
    return new TreeCommand.Login(new byte[] {7}, timeoutMillis, token, 0);
  }

  private static TreeCommand write(Attachment session, long number, Run.Operation... operations) {
    return new TreeCommand.Write(new Run(session, CALLER, 1 << 20, List.of(operations)), number, 1_800_000_000_000L, 60_000);
  }

  private static Run.Operation create(String path, int flags, long ttlMillis) {
    return operation(Opcode.CREATE_TTL, znode(path, flags, ttlMillis));
  }

  private static Record znode(String path, int flags, long ttlMillis) {
    return new CreateTTLRequest(path, new byte[] {1}, OWN, flags, ttlMillis);
  }

  private static Record part(Opcode opcode) {
    return new MultiHeader(opcode.number(), false, -1);
  }

  private static Record end() {
    return new MultiHeader(-1, true, -1);
  }

  private static Run.Operation operation(Opcode opcode, Record... records) {
    Jute.Writer body = new Jute.Writer();
    Stream.of(records).forEach(body::write);
    return new Run.Operation(opcode.number(), body.take());
  }
}
