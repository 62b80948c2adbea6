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
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;

/** Test support: replicas of one group in one actor system, on a network that can be cut. */
final class TestCluster {
  private static final AtomicInteger GROUPS = new AtomicInteger();
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Duration ANSWER = Duration.ofSeconds(1);

  private final ActorTestKit testKit;
  private final RaftGroupSettings settings;
  private final String groupId = "g" + GROUPS.incrementAndGet();
  private final Map<PeerId, ActorRef<ReplicaSupervisor.Command>> running = new ConcurrentHashMap<>();
  private final Set<PeerId> cut = ConcurrentHashMap.newKeySet();
  private final TrueTimeouts timeouts = new TrueTimeouts(peer -> running.containsKey(peer) && !cut.contains(peer));
  private final List<RaftMessage> sent = Collections.synchronizedList(new ArrayList<>());
  private final TestProbe<ReplicaSupervisor.Failed> failures;
  private long nextRequestId;

  TestCluster(ActorTestKit testKit, RaftGroupSettings settings) {
    this.testKit = testKit;
    this.settings = settings;
    this.failures = testKit.createTestProbe();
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

  /** Starts a new replica, or restarts a stopped one from its journal. */
  void start(PeerId peer, Membership bootstrap) {
    running.put(peer, testKit.spawn(ReplicaSupervisor.create(replica(peer, bootstrap), failures.getRef())));
  }

  /** The dependencies of a replica. */
  ReplicaSpec replica(PeerId peer, Membership bootstrap) {
    return timeouts.applyTo(new ReplicaSpec(groupId, peer, bootstrap, settings, AppendMachine::new, network(peer),
        InMemoryJournal.archive(), InMemorySnapshotStore.archive(), TemporarySpool.create(), RaftClock.system(),
        RandomGeneratorFactory.getDefault().create(peer.hashCode())));
  }

  /** Stops a replica. Its journal and its snapshots are kept. */
  void stop(PeerId peer) {
    testKit.stop(running.remove(peer), PATIENCE);
  }

  /** Waits for a replica that stays stopped after a failure. */
  ReplicaSupervisor.Failed awaitFailure() {
    return failures.receiveMessage(PATIENCE);
  }

  /** Isolates a replica: from now on it neither sends nor receives. */
  void cut(PeerId peer) {
    cut.add(peer);
  }

  /** From now on, an isolated leader steps down. */
  void checkQuorum() {
    timeouts.checkQuorum();
  }

  void heal() {
    cut.clear();
  }

  /** All messages that peers have sent so far. */
  List<RaftMessage> sent() {
    return List.copyOf(sent);
  }

  /** Waits until the follower has acknowledged an entry. The acknowledgement then reaches the leader, even after a cut. */
  void awaitAcknowledgement(PeerId follower) {
    awaitThat("an acknowledgement of " + follower, () -> sent().stream()
        .filter(message -> message.from().equals(follower))
        .filter(message -> message instanceof RaftMessage.AppendAccepted accepted && accepted.matchIndex() > 0)
        .findFirst().orElse(null));
  }

  String persistenceId(PeerId peer) {
    return "raft|%s|%s".formatted(groupId, peer);
  }

  ActorRef<ReplicaSupervisor.Command> group(PeerId peer) {
    return running.get(peer);
  }

  private Network network(PeerId from) {
    return message -> {
      ActorRef<ReplicaSupervisor.Command> receiver = running.get(message.to());
      if (receiver != null && !cut.contains(from) && !cut.contains(message.to())) {
        sent.add(message.message());
        receiver.tell(message);
      }
    };
  }

  // Clients and operators

  void send(PeerId to, RaftPeer.Command command) {
    running.get(to).tell(command);
  }

  /** Retries if the replica fails and restarts, because then a request may get no reply. */
  ReplicaStatus status(PeerId peer) {
    return testKit.createTestProbe().awaitAssert(PATIENCE, () -> {
      TestProbe<ReplicaStatus> probe = testKit.createTestProbe(ReplicaStatus.class);
      send(peer, new RaftPeer.GetStatus(probe.getRef()));
      return probe.receiveMessage(ANSWER);
    });
  }

  /** Waits until all replicas that are not isolated follow the same leader, and returns it. */
  PeerId leader() {
    return awaitThat("one leader", () -> running.keySet().stream()
        .filter(peer -> !cut.contains(peer))
        .filter(peer -> status(peer).role().equals("leader"))
        .filter(peer -> running.keySet().stream().filter(other -> !cut.contains(other))
            .allMatch(other -> status(other).leaderId().filter(peer::equals).isPresent()))
        .findFirst().orElse(null));
  }

  /** Waits for any replica that leads. Unlike {@link #leader}, it does not wait until the other replicas know it, because some may not be members. */
  PeerId anyLeader() {
    return awaitThat("a leader", () -> running.keySet().stream()
        .filter(peer -> !cut.contains(peer) && status(peer).role().equals("leader"))
        .findFirst().orElse(null));
  }

  ReplicaStatus awaitStatus(PeerId peer, Predicate<ReplicaStatus> condition) {
    return awaitThat("status of " + peer, () -> {
      ReplicaStatus status = status(peer);
      return condition.test(status) ? status : null;
    });
  }

  private <T> T awaitThat(String what, Supplier<T> found) {
    return testKit.createTestProbe().awaitAssert(PATIENCE, () -> {
      T value = found.get();
      if (value == null) {
        throw new AssertionError(what + ": not yet; " + statuses());
      }
      return value;
    });
  }

  private Map<PeerId, ReplicaStatus> statuses() {
    Map<PeerId, ReplicaStatus> all = new TreeMap<>();
    running.keySet().forEach(peer -> all.put(peer, status(peer)));
    return all;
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
    awaitThat("state of " + peer + " is " + expected, () -> state(peer).equals(expected) ? expected : null);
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
