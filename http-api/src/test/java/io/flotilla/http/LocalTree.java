package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.codec.Level;
import io.flotilla.zookeeper.PortDirectory;
import io.flotilla.zookeeper.gateway.SessionClient;
import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.tree.Attachment;
import io.flotilla.zookeeper.tree.Caller;
import io.flotilla.zookeeper.tree.Run;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeReply;
import io.flotilla.zookeeper.tree.TreeStateMachine;
import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Jute;
import io.flotilla.zookeeper.wire.Opcode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.jute.Record;

/** ZooKeeper's real state machine without Raft, and the ports of four imaginary nodes. Its time stands still. */
final class LocalTree implements GroupClient {
  static final long WALL_MILLIS = 1_900_000_000_000L;

  final ClusterDirectory directory = new ClusterDirectory(ClusterView.EMPTY);
  volatile boolean hasLeader = true;

  private final TreeStateMachine machine = new TreeStateMachine(0);
  private long index;

  LocalTree() {
    machine.useLevel(Level.HIGHEST);
    knowGroups("meta", TreeClient.GROUP);
  }

  void knowGroups(String... groups) {
    SortedMap<String, SortedSet<String>> members = new TreeMap<>();
    List.of(groups).forEach(group -> members.put(group, new TreeSet<>()));
    directory.publish(new ClusterView(1, members, new TreeMap<>(), ShardMap.FIRST));
  }

  CompletionStage<List<PortDirectory.OfNode>> ports() {
    return CompletableFuture.completedFuture(List.of(
        new PortDirectory.OfNode("n1", true, Optional.of("10.0.0.1:2181")),
        new PortDirectory.OfNode("n2", false, Optional.empty()),
        new PortDirectory.OfNode("n3", true, Optional.empty()),
        new PortDirectory.OfNode("n4", true, Optional.of("[fd00::4]:2182"))));
  }

  /** Only the session 0x1a has a connection. */
  CompletionStage<Map<Long, SessionClient>> clients(List<Long> sessionIds) {
    return CompletableFuture.completedFuture(
        sessionIds.contains(0x1aL) ? Map.of(0x1aL, new SessionClient(0x1a, 1, "n4", "10.0.0.9:4711")) : Map.of());
  }

  @Override
  public synchronized CompletionStage<GroupReply> send(GroupRequest request) {
    return CompletableFuture.completedFuture(hasLeader
        ? new GroupReply.Answered(machine.query(request.payload()).orElseThrow())
        : new GroupReply.NotApplied(GroupReply.Reason.NO_LEADER));
  }

  Attachment open(int timeoutMillis) {
    TreeCommand.Login login = new TreeCommand.Login(new byte[32], timeoutMillis, 1, 0);
    return ((TreeReply.Attached) apply(new TreeCommand.Open(login, Integer.MAX_VALUE))).attachment();
  }

  /** Applies a request that must succeed. */
  synchronized void write(Attachment session, Opcode opcode, Record request) {
    Run.Operation operation = new Run.Operation(opcode.number(), new Jute.Writer().write(request).take());
    Run run = new Run(session, new Caller(List.of(), true), Integer.MAX_VALUE, List.of(operation));
    TreeReply.Answers reply = (TreeReply.Answers) apply(new TreeCommand.Write(run, index, WALL_MILLIS, 60_000));
    assertThat(reply.answers().getFirst().error()).isEqualTo(ErrorCode.OK);
  }

  private synchronized TreeReply apply(TreeCommand command) {
    return TreeReply.CODEC.decodeTrusted(machine.apply(++index, 0, TreeCommand.CODEC.encode(command)));
  }
}
