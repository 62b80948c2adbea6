package io.flotilla.raft.actor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.raft.Effect.ChangeOutcome;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import io.flotilla.testkit.internal.Replicas;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;

/** The test kit's replicas with an {@link AppendMachine}, on storage in memory whose writes can fail. */
final class TestCluster extends Replicas {
  private final RaftGroupSettings settings;
  private final List<RaftMessage> sent = Collections.synchronizedList(new ArrayList<>());
  private long nextRequestId;

  TestCluster(ActorTestKit testKit, RaftGroupSettings settings) {
    super(testKit);
    this.settings = settings;
  }

  /** The configuration of a test's actor system. */
  static Config config(String... lines) {
    return ConfigFactory.parseString(String.join("\n", lines))
        .withFallback(ConfigFactory.parseString("""
            pekko.persistence.journal.plugin = "in-memory-journal"
            pekko.persistence.snapshot-store.plugin = "in-memory-snapshots"
            in-memory-snapshots.class = "io.flotilla.raft.actor.InMemorySnapshotStore"
            in-memory-snapshots.plugin-dispatcher = "pekko.actor.default-dispatcher"
            in-memory-journal.class = "io.flotilla.raft.actor.InMemoryJournal"
            in-memory-journal.plugin-dispatcher = "pekko.actor.default-dispatcher"
            pekko.loglevel = WARNING
            """))
        .withFallback(ConfigFactory.load())
        .resolve();
  }

  static Set<PeerId> peers(String... ids) {
    Set<PeerId> peers = new TreeSet<>();
    Stream.of(ids).map(PeerId::of).forEach(peers::add);
    return peers;
  }

  /** Starts replicas of a new group. */
  TestCluster start(String... ids) {
    Membership voters = Membership.ofVoters(peers(ids));
    peers(ids).forEach(peer -> start(peer, voters));
    return this;
  }

  @Override
  protected ReplicaSpec specify(PeerId peer, Membership bootstrap, Network network) {
    return new ReplicaSpec(groupId, peer, bootstrap, settings, AppendMachine::new, network,
        InMemoryJournal.archive(), InMemorySnapshotStore.archive(), TemporarySpool.create(), RaftClock.system(),
        RandomGeneratorFactory.getDefault().create(peer.hashCode()));
  }

  @Override
  protected void onDelivery(RaftMessage message) {
    sent.add(message);
  }

  /** All messages that peers have sent so far. */
  List<RaftMessage> sent() {
    return List.copyOf(sent);
  }

  /** Waits until the follower has acknowledged an entry. The acknowledgement then reaches the leader, even after a cut. */
  void awaitAcknowledgement(PeerId follower) {
    await("an acknowledgement of " + follower, () -> sent().stream()
        .filter(message -> message.from().equals(follower))
        .filter(message -> message instanceof RaftMessage.AppendAccepted accepted && accepted.matchIndex() > 0)
        .findFirst());
  }

  String persistenceId(PeerId peer) {
    return "raft|%s|%s".formatted(groupId, peer);
  }

  // Clients and operators

  void send(PeerId to, RaftPeer.Command command) {
    supervisor(to).tell(command);
  }

  /** Waits for any replica that leads. Unlike {@link #leader}, it does not wait until the other replicas know it, because some may not be members. */
  PeerId anyLeader() {
    return await("a leader", () -> reachable().stream().filter(peer -> status(peer).isLeader()).findFirst());
  }

  /** Sends requests to one replica, and returns the replies in the order of the requests. */
  List<Reply> ask(PeerId peer, List<Request> requests) {
    TestProbe<Replies> probe = testKit.createTestProbe(Replies.class);
    send(peer, new Requests(requests, probe.getRef()));
    return replies(probe, requests.size());
  }

  /** Collects {@code count} replies, in the order of their request ids. */
  static List<Reply> replies(TestProbe<Replies> probe, int count) {
    Map<Long, Reply> replies = new TreeMap<>();
    while (replies.size() < count) {
      probe.receiveMessage(PATIENCE).replies().forEach(reply -> replies.put(reply.requestId(), reply));
    }
    return List.copyOf(replies.values());
  }

  TestProbe<Replies> clientProbe() {
    return testKit.createTestProbe(Replies.class);
  }

  Request propose(String command) {
    return new Request.Propose(nextRequestId++, command.getBytes(UTF_8), false);
  }

  Request read() {
    return new Request.Read(nextRequestId++, new byte[0]);
  }

  Request leaseRead() {
    return new Request.Read(nextRequestId++, Request.ReadMode.LEASE, new byte[0], 0);
  }

  Request staleRead() {
    return new Request.Read(nextRequestId++, Request.ReadMode.STALE, new byte[0], 0);
  }

  Request askWhetherLeader() {
    return new Request.AskWhetherLeader(nextRequestId++);
  }

  /** Writes through the current leader, and waits until the command is applied there. A replica that restarts refuses it at first. */
  void write(String... commands) {
    List<Request> requests = Stream.of(commands).map(this::propose).toList();
    List<Reply> replies = ask(leader(), requests);
    while (replies.stream().allMatch(Reply.NotLeader.class::isInstance)) {
      replies = ask(leader(), requests);
    }
    if (!replies.stream().allMatch(Reply.Applied.class::isInstance)) {
      throw new AssertionError("all applied: " + replies);
    }
  }

  /** The current state of a replica's own state machine. */
  String state(PeerId peer) {
    return text(ask(peer, List.of(staleRead())).getFirst());
  }

  void awaitState(PeerId peer, String expected) {
    await("the state %s at %s".formatted(expected, peer), () -> ask(peer, List.of(staleRead())).stream()
        .filter(reply -> reply instanceof Reply.Answered && text(reply).equals(expected)).findFirst());
  }

  static String text(Reply reply) {
    return switch (reply) {
      case Reply.Applied applied -> new String(applied.result(), UTF_8);
      case Reply.Answered answered -> new String(answered.result(), UTF_8);
      default -> throw new AssertionError("an answer: " + reply);
    };
  }

  ChangeOutcome changeMembership(PeerId at, Set<PeerId> voters) {
    TestProbe<ChangeOutcome> probe = testKit.createTestProbe(ChangeOutcome.class);
    send(at, new RaftPeer.ChangeMembership(new TreeSet<>(voters), new TreeSet<>(), probe.getRef()));
    return probe.receiveMessage(PATIENCE);
  }

  /** Repeats the request for as long as the replica is working. */
  Reclamation.Status reclaim(PeerId at, OptionalLong upToIndex, long spareBytes) {
    TestProbe<Reclamation.Status> probe = testKit.createTestProbe();
    return probe.awaitAssert(() -> {
      send(at, new Reclamation.Reclaim(upToIndex, spareBytes, probe.getRef()));
      return assertThat(probe.receiveMessage()).isNotEqualTo(Reclamation.Status.WORKING).actual();
    });
  }

  ChangeOutcome transferLeadership(PeerId at, PeerId target) {
    TestProbe<ChangeOutcome> probe = testKit.createTestProbe(ChangeOutcome.class);
    send(at, new RaftPeer.TransferLeadership(target, probe.getRef()));
    return probe.receiveMessage(PATIENCE);
  }
}
