package io.flotilla.cluster;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupRouter;
import io.flotilla.cluster.client.RoutingSettings;
import io.flotilla.cluster.host.Views;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.RegistryReply;
import io.flotilla.cluster.registry.RegistryStateMachine;
import io.flotilla.raft.Effect.ChangeOutcome;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.FileSnapshotSpool;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.raft.actor.RaftPaths;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaSpec;
import io.flotilla.raft.actor.ReplicaStatus;
import io.flotilla.raft.actor.SizedStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongFunction;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * The actor system of one node with a fake group {@code meta}. The group applies commands to its registry at once, or sends the replies that the
 * test has set. All contacts have this node's address, so it receives the messages to every node.
 */
public final class FakeMeta implements AutoCloseable {
  private static final String SYSTEM = "flotilla";
  /** The router must not repeat a request merely because the machine is slow. */
  private static final Duration NEVER = Duration.ofHours(1);

  public final ActorTestKit testKit = ActorTestKit.create(SYSTEM, ConfigFactory.parseString("""
      pekko.actor.provider = cluster
      pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
      pekko.persistence.journal.plugin = "pekko.persistence.journal.inmem"
      pekko.persistence.snapshot-store.plugin = "pekko.persistence.snapshot-store.local"
      pekko.persistence.snapshot-store.local.dir = "target/fake-meta-snapshots"
      pekko.loglevel = WARNING
      """).withFallback(ConfigFactory.load()));
  public final ClusterDirectory directory = new ClusterDirectory(Views.configured(List.of(contact("n1"), contact("n2"), contact("n3"))));
  public final NodeActors actors = NodeActors.remote(testKit.system(), SYSTEM);
  public final GroupClient groups;

  private final RegistryStateMachine registry = new RegistryStateMachine();
  private final List<LongFunction<Reply>> scripted = new CopyOnWriteArrayList<>();
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private volatile boolean silent;

  public FakeMeta() {
    testKit.spawn(peer(Registry.META), RaftPaths.groupName(Registry.META));
    ActorRef<GroupRouter.Command> router = testKit.spawn(GroupRouter.create(
        new RoutingSettings(NEVER, NEVER, 1 << 20, 1 << 10), Optional.empty(), actors));
    directory.follow(view -> router.tell(new GroupRouter.UseView(view)));
    groups = GroupClient.of(router);
  }

  public ActorSystem<?> system() {
    return testKit.system();
  }

  public Contact contact(String node) {
    int port = Cluster.get(testKit.system()).selfMember().address().getPort().orElseThrow();
    return new Contact(node, "127.0.0.1", port);
  }

  /** Sets the reply to the next request. */
  public void answerOnce(LongFunction<Reply> reply) {
    scripted.add(reply);
  }

  /** A silent group still names its leader, but drops all commands and queries. */
  public void beSilent(boolean isSilent) {
    silent = isSilent;
  }

  public List<Request> requests() {
    return requests;
  }

  public synchronized RegistryReply apply(RegistryCommand command) {
    try {
      return RegistryReply.CODEC.decode(registry.apply(1, 0, RegistryCommand.CODEC.encode(command)));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  public synchronized Registry registry() {
    try {
      return Registry.CODEC.decode(registry.query(new byte[0]).orElseThrow());
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** A fake leader. It applies membership changes at once. */
  public void spawnLeader(String groupId) {
    testKit.spawn(peer(groupId), RaftPaths.groupName(groupId));
  }

  /** Starts a replica that only reports this role, and knows no leader. */
  public void spawnWithoutLeader(String groupId, String role) {
    spawnLagging(groupId, role, Optional.empty(), Membership.NONE);
  }

  /** Starts a replica that only reports its status, and has not caught up. */
  public void spawnLagging(String groupId, String role, Optional<PeerId> leader, Membership membership) {
    ReplicaStatus status = new ReplicaStatus(groupId, PeerId.of("n1"), role, leader, 0, 0, 0, 0, 0, membership, false, 0, 0, 0, 0);
    testKit.spawn(Behaviors.receive(RaftPeer.Command.class).onMessage(RaftPeer.GetStatus.class, question -> {
      question.replyTo().tell(status);
      return Behaviors.same();
    }).build(), RaftPaths.groupName(groupId));
  }

  /** Creates the specification of a replica. The test never starts it. */
  public static ReplicaSpec replica(String groupId, long generation, PeerId self, Membership bootstrap) {
    return new ReplicaSpec(groupId, self, bootstrap, RaftGroupSettings.from(ConfigFactory.load()), RegistryStateMachine::new,
        _ -> {}, (_, _, _) -> List.of(), (_, _) -> Optional.empty(), new FileSnapshotSpool(Path.of("target/no-spool")), RaftClock.system(),
        new SplittableRandom(1));
  }

  private Behavior<RaftPeer.Command> peer(String groupId) {
    return Behaviors.receiveMessage(command -> {
      switch (command) {
        case Requests asked -> asked.replyTo().tell(new Replies(asked.requests().stream()
            .filter(request -> !silent || request instanceof Request.AskWhetherLeader).map(this::reply).toList()));
        case RaftPeer.GetStatus(var replyTo) -> replyTo.tell(status(groupId));
        case RaftPeer.GetSizedStatus(var replyTo) -> replyTo.tell(new SizedStatus(status(groupId), 900, Optional.empty(), 1));
        case RaftPeer.ChangeMembership change -> change.replyTo().tell(new ChangeOutcome.Done());
        case RaftPeer.TransferLeadership transfer -> transfer.replyTo().tell(new ChangeOutcome.Done());
        default -> { }
      }
      return Behaviors.same();
    });
  }

  private synchronized Reply reply(Request request) {
    if (request instanceof Request.AskWhetherLeader) {
      return new Reply.Leads(request.requestId(), 3);
    }
    requests.add(request);
    if (!scripted.isEmpty()) {
      return scripted.removeFirst().apply(request.requestId());
    }
    return switch (request) {
      case Request.Propose propose ->
          new Reply.Applied(propose.requestId(), 1, registry.apply(1, 0, propose.command()));
      case Request.Read(var id, _, var query, var waitMillis) when waitMillis > 0 ->
          registry.query(query).<Reply>map(result -> new Reply.Answered(id, result)).orElseGet(() -> new Reply.NotYet(id));
      default -> new Reply.Answered(request.requestId(), registry.query(new byte[0]).orElseThrow());
    };
  }

  private static ReplicaStatus status(String groupId) {
    PeerId n1 = PeerId.of("n1");
    return new ReplicaStatus(groupId, n1, "leader", Optional.of(n1), 3, 7, 7, 8, 5, Membership.ofVoters(List.of(n1)), true, 1000, 0, 0, 0);
  }

  @Override
  public void close() {
    testKit.shutdownTestKit();
  }
}
