package io.flotilla.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.codec.Level;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import io.flotilla.raft.actor.RaftPeer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A router in virtual time, with fake replicas whose replies come from the test. */
final class RouterFixture implements AutoCloseable {
  static final Duration LIMIT = Duration.ofSeconds(5);
  static final byte[] RESULT = {1};
  private static final List<String> ALL = List.of("n1", "n2", "n3");
  private static final long MIB = 1024 * 1024;

  private static final long TICK_MILLIS = 25;

  final AtomicInteger level = new AtomicInteger(Level.FIRST);
  final RouterRun run = new RouterRun(7);

  private final ActorTestKit kit = ActorTestKit.create(SteppedScheduler.CONFIG.withFallback(ConfigFactory.load()));
  private final AtomicLong nowNanos = new AtomicLong();
  private final SteppedScheduler time = (SteppedScheduler) kit.system().classicSystem().scheduler();
  private final Map<String, TestInbox<RaftPeer.Command>> replicas = new TreeMap<>();
  private final Map<String, TestInbox<RaftPeer.Command>> bulkLanes = new TreeMap<>();
  private final ActorRef<Object> router;

  /** Completes each future that the router's actor receives, after all earlier messages. */
  private static final class Barrier extends BehaviorInterceptor<Object, GroupRouter.Command> {
    Barrier() {
      super(Object.class);
    }

    @Override
    public Behavior<GroupRouter.Command> aroundReceive(TypedActorContext<Object> context, Object message,
        ReceiveTarget<GroupRouter.Command> target) {
      if (message instanceof CompletableFuture<?> done) {
        done.complete(null);
        return Behaviors.same();
      }
      return target.apply(context, (GroupRouter.Command) message);
    }
  }

  /** A request that a replica received. */
  record Received(Request request, ActorRef<Replies> replyTo) {
    String text() {
      return switch (request) {
        case Request.Propose propose -> new String(propose.command(), StandardCharsets.UTF_8);
        case Request.ProposeFrom from -> new String(from.propose().command(), StandardCharsets.UTF_8);
        case Request.AnswerEarly _ -> "answer early";
        case Request.IndexedRead indexed -> new String(indexed.read().query(), StandardCharsets.UTF_8);
        case Request.Read read -> new String(read.query(), StandardCharsets.UTF_8);
        case Request.AskWhetherLeader _ -> "who leads?";
      };
    }
  }

  RouterFixture(Optional<String> self) {
    for (String node : ALL) {
      replicas.put(node, TestInbox.create(node));
      bulkLanes.put(node, TestInbox.create(node + "-bulk"));
    }
    router = kit.spawn(Behaviors.intercept(Barrier::new,
        GroupRouter.create(new RoutingSettings(Duration.ofSeconds(1), Duration.ofMillis(300), 8 * MIB, MIB), self, actors(),
            nowNanos::get, level::get, run)));
    useView(1, ALL);
  }

  private NodeActors actors() {
    return new NodeActors() {
      @Override
      public ActorRef<RaftPeer.Command> replica(String address, String groupId) {
        return replicas.get(address).getRef();
      }

      @Override
      public ActorRef<RaftPeer.Command> bulk(String address, String groupId) {
        return bulkLanes.get(address).getRef();
      }

      @Override
      public <T> ActorRef<T> service(String address, String name) {
        throw new UnsupportedOperationException();
      }
    };
  }

  /** Each node's address is its name. */
  void useView(long version, List<String> members) {
    TreeMap<String, String> addresses = new TreeMap<>();
    members.forEach(node -> addresses.put(node, node));
    router.tell(new GroupRouter.UseView(new ClusterView(version, new TreeMap<>(Map.of("g1", new TreeSet<>(members))), addresses, ShardMap.FIRST)));
  }

  CompletableFuture<GroupReply> command(String text) {
    return send(Kind.COMMAND, text.getBytes(StandardCharsets.UTF_8), false);
  }

  CompletableFuture<GroupReply> query(Kind kind) {
    return send(kind, "query".getBytes(StandardCharsets.UTF_8), false);
  }

  CompletableFuture<GroupReply> send(Kind kind, byte[] payload, boolean waitsForRoom) {
    return send(new GroupRequest("g1", kind, payload, LIMIT, waitsForRoom));
  }

  CompletableFuture<GroupReply> send(GroupRequest request) {
    CompletableFuture<GroupReply> promise = new CompletableFuture<>();
    router.tell(new GroupRouter.Send(request, promise));
    return promise;
  }

  /** The requests that a replica received since the last call. */
  List<Received> received(String node) {
    settle();
    return drain(replicas.get(node));
  }

  Received only(String node) {
    List<Received> received = received(node);
    assertThat(received).hasSize(1);
    return received.getFirst();
  }

  List<Received> receivedByBulk(String node) {
    settle();
    return drain(bulkLanes.get(node));
  }

  private static List<Received> drain(TestInbox<RaftPeer.Command> inbox) {
    List<Received> all = new ArrayList<>();
    while (inbox.hasMessages()) {
      Requests batch = (Requests) inbox.receiveMessage();
      batch.requests().forEach(request -> all.add(new Received(request, batch.replyTo())));
    }
    return all;
  }

  List<String> textsReceived(String node) {
    return received(node).stream().map(Received::text).toList();
  }

  void nothingIsSent() {
    settle();
    replicas.forEach((node, inbox) -> assertThat(inbox.hasMessages()).as("something was sent to %s", node).isFalse());
  }

  static void answer(Received received) {
    long id = received.request().requestId();
    boolean isCommand = received.request() instanceof Request.Propose || received.request() instanceof Request.ProposeFrom;
    reply(received, isCommand ? new Reply.Applied(id, 1, RESULT) : new Reply.Answered(id, RESULT));
  }

  static void deny(Received received) {
    reply(received, new Reply.NotLeader(received.request().requestId()));
  }

  static void reply(Received received, Reply reply) {
    received.replyTo().tell(new Replies(List.of(reply)));
  }

  /** Expects that all replicas were asked for the leader, and lets this one claim to be the leader. */
  void leads(String leader, long term) {
    Map<String, List<Received>> byNode = new TreeMap<>();
    ALL.forEach(node -> byNode.put(node, received(node))); // Before the claim, which lets the router send more.
    for (String node : ALL) {
      List<Received> questions = byNode.get(node);
      assertThat(questions).as("sent to %s", node).isNotEmpty().allMatch(question -> question.request() instanceof Request.AskWhetherLeader);
      questions.forEach(question -> {
        if (node.equals(leader)) {
          reply(question, new Reply.Leads(question.request().requestId(), term));
        } else {
          deny(question);
        }
      });
    }
  }

  /** Moves in steps of one tick, because the router may change its timer at each. */
  void pass(Duration duration) {
    settle();
    for (long leftMillis = duration.toMillis(); leftMillis > 0; leftMillis -= TICK_MILLIS) {
      Duration step = Duration.ofMillis(Math.min(leftMillis, TICK_MILLIS));
      nowNanos.addAndGet(step.toNanos());
      time.timePasses(step);
      settle();
    }
  }

  void close(CompletableFuture<GroupReply> waited) {
    router.tell(new GroupRouter.Close(new CompletableFuture<>()));
    waited.join();
  }

  /** Waits until the router has processed all messages so far, including those that it sent to itself. */
  private void settle() {
    for (int i = 0; i < 2; i++) {
      CompletableFuture<Void> done = new CompletableFuture<>();
      router.tell(done);
      done.join();
    }
  }

  @Override
  public void close() {
    kit.shutdownTestKit();
  }
}
