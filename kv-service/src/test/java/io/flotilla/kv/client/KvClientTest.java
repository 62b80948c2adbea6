package io.flotilla.kv.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.client.ViewProtocol;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.codec.Level;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvReply.Found;
import io.flotilla.kv.KvReply.Scanned;
import io.flotilla.kv.KvReply.Written;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Consistency;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.Topic;
import io.flotilla.kv.WatchId;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.coordination.CoordinationException;
import io.flotilla.kv.coordination.HeldLock;
import io.flotilla.kv.coordination.Lease;
import io.flotilla.kv.coordination.Watch;
import io.flotilla.kv.store.KvStateMachine;
import io.flotilla.kv.watch.WatchReply;
import io.flotilla.persistence.rocksdb.RocksPersistence;
import io.flotilla.raft.Input;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftAlgorithm;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Step;
import io.flotilla.raft.actor.FileSnapshotSpool;
import io.flotilla.raft.actor.NodeBudget;
import io.flotilla.raft.actor.Quarantine;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.raft.actor.RaftPaths;
import io.flotilla.raft.actor.ReplicaChecks;
import io.flotilla.raft.actor.ReplicaSpec;
import io.flotilla.raft.actor.ReplicaSupervisor;
import io.flotilla.raft.actor.Watchdog;
import io.flotilla.raft.machine.LeveledStateMachine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** The client connects over Artery to a real group with one replica, which writes to disk. */
class KvClientTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Duration TTL = Duration.ofMinutes(10);
  private static final PeerId N1 = PeerId.of("n1");
  /** The number of commands in each batch that the replica has received. */
  private static final Queue<Integer> BATCH_SIZES = new ConcurrentLinkedQueue<>();

  @TempDir
  private static Path folder;

  /** Holds a port on which nothing listens. */
  private static Socket deadPort;
  private static ActorSystem<Void> node;
  private static CoordinationClient client;

  @BeforeAll
  static void start() throws IOException {
    deadPort = new Socket();
    deadPort.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    Config config = ConfigFactory.parseString("""
        pekko.actor.provider = cluster
        pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
        pekko.persistence.journal.plugin = "flotilla.persistence.journal"
        pekko.persistence.snapshot-store.plugin = "flotilla.persistence.snapshot-store"
        flotilla.persistence.directory = "%s"
        """.formatted(folder.resolve("data"))).withFallback(ConfigFactory.load());
    node = ActorSystem.create(Behaviors.setup(context -> {
      RocksPersistence persistence = RocksPersistence.get(context.getSystem());
      RaftGroupSettings settings = RaftGroupSettings.from(config);
      ReplicaSpec replica = new ReplicaSpec("g1", N1, Membership.ofVoters(List.of(N1)), settings,
          () -> new LeveledStateMachine(new KvStateMachine("g1", 0), Level.HIGHEST), false, _ -> {}, persistence.journalArchive(), persistence.snapshotArchive(),
          new FileSnapshotSpool(folder.resolve("spool")), Optional.empty(), () -> true, new NodeBudget(settings), Optional.empty(),
          new Watchdog("n1", settings, RaftClock.system()),
          new ReplicaChecks(), Quarantine.NONE, _ -> { }, RaftClock.system(),
          new SplittableRandom(1), KvClientTest::recordedStep);
      context.spawn(ReplicaSupervisor.create(replica, context.getSystem().ignoreRef()), RaftPaths.groupName("g1"));
      String address = Cluster.get(context.getSystem()).selfMember().address().hostPort().replaceFirst(".*@", "");
      ClusterView view = new ClusterView(1, new TreeMap<>(Map.of("g1", new TreeSet<>(List.of(N1.node())))),
          new TreeMap<>(Map.of(N1.node(), address)), ShardMap.FIRST);
      context.spawn(ViewProtocol.serve(new ClusterDirectory(view)), ViewProtocol.NAME);
      return Behaviors.empty();
    }), "flotilla", config);
    client = connect();
  }

  private static String deadContact() {
    return "127.0.0.1:" + deadPort.getLocalPort();
  }

  private static CoordinationClient connect() {
    String contact = Cluster.get(node).selfMember().address().hostPort().replaceFirst(".*@", "");
    return KvClients.connect(List.of(deadContact(), contact),
        ConfigFactory.parseString("flotilla.kv.request-timeout = 60 s").withFallback(ConfigFactory.load()));
  }

  private static Step recordedStep(RaftState state, Input input, long nowNanos) {
    if (input instanceof Input.Propose(var proposals)) {
      BATCH_SIZES.add(proposals.size());
    }
    return RaftAlgorithm.CORE.step(state, input, nowNanos);
  }

  @AfterAll
  static void stop() throws IOException {
    client.close();
    deadPort.close();
    ActorTestKit.shutdown(node);
  }

  @Test
  void theClientWritesAndReads() {
    assertThat(done(client.put("a", new byte[] {1, 2}))).isInstanceOfSatisfying(Written.class,
        it -> assertThat(it.version()).isEqualTo(1));
    assertThat(done(client.append("a", new byte[] {3}))).isInstanceOfSatisfying(Written.class,
        it -> assertThat(it.lengthBytes()).isEqualTo(3));
    assertThat(done(client.get("a"))).isInstanceOfSatisfying(Found.class,
        it -> assertThat(it.value()).containsExactly(1, 2, 3));
    assertThat(done(client.execute(new KvRequest.Get(Key.of("a"), Consistency.LEASE)))).isInstanceOf(Found.class);
    assertThat(done(client.execute(new KvRequest.Get(Key.of("a"), Consistency.STALE)))).isInstanceOf(Found.class);
    assertThat(done(client.delete("a"))).isInstanceOf(KvReply.Deleted.class);
    assertThat(done(client.get("a"))).isEqualTo(new KvReply.NotFound());
  }

  @Test
  void theLargestValuesCanBeWrittenAndRead() {
    byte[] largest = new byte[1024 * 1024];
    largest[largest.length - 1] = 7;
    for (int i = 0; i < 4; i++) {
      assertThat(done(client.put("large/" + i, largest))).isInstanceOf(Written.class);
    }
    List<CompletableFuture<KvReply>> replies = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      replies.add(client.get("large/" + i).toCompletableFuture());
    }
    assertThat(replies).allSatisfy(reply -> assertThat(reply.join()).isInstanceOfSatisfying(Found.class,
        found -> assertThat(found.value()).isEqualTo(largest)));
    Scanned page = (Scanned) done(client.execute(new KvRequest.Scan("large/".getBytes(StandardCharsets.UTF_8),
        Optional.empty(), Optional.empty(), 10, Optional.empty(), Consistency.LINEARIZABLE)));
    assertThat(page.items()).hasSize(1);
    assertThat(page.cursor()).isPresent();
  }

  @Test
  void manyConcurrentWritesAreAllApplied() {
    List<CompletableFuture<KvReply>> replies = new ArrayList<>();
    for (int i = 0; i < 2_000; i++) {
      replies.add(client.append("many", new byte[] {1}).toCompletableFuture());
    }
    assertThat(replies).allSatisfy(reply -> assertThat(reply.join()).isInstanceOf(Written.class));
    assertThat(done(client.get("many"))).isInstanceOfSatisfying(Found.class, it -> assertThat(it.value()).hasSize(2_000));
  }

  @Test
  void theWritesOfOneCallbackTravelInOneMessage() {
    Thread caller = Thread.currentThread();
    List<CompletionStage<KvReply>> replies = new ArrayList<>();
    BATCH_SIZES.clear();
    // A callback runs on the caller's thread if the reply has already arrived.
    while (replies.isEmpty()) {
      client.put("first", new byte[] {1}).thenRun(() -> {
        if (!Thread.currentThread().equals(caller)) {
          IntStream.range(0, 200).forEach(i -> replies.add(client.put("next/" + i, new byte[] {1})));
        }
      }).toCompletableFuture().join();
    }

    assertThat(replies).allSatisfy(reply -> assertThat(done(reply)).isInstanceOf(Written.class));
    assertThat(BATCH_SIZES).contains(200);
  }

  @Test
  void aWriteWithARepeatedStampIsAppliedOnce() {
    SessionStamp stamp = new SessionStamp(UUID.randomUUID(), 0);
    KvRequest.Append append = new KvRequest.Append(Key.of("once"), new byte[] {1}, KvRequest.Condition.ALWAYS);
    KvReply first = done(client.execute(append, stamp));
    assertThat(first).isInstanceOf(Written.class);
    assertThat(done(client.execute(append, stamp))).isEqualTo(first);
  }

  @Test
  void waitingRequestsGetAReplyWhenTheClientIsClosed() {
    KvClient alone = KvClients.connect(List.of(deadContact()), ConfigFactory.load());
    List<CompletableFuture<KvReply>> waiting = new ArrayList<>();
    for (int i = 0; i < 20_000; i++) {
      waiting.add(alone.put("waiting", new byte[] {1}).toCompletableFuture());
    }
    alone.close();
    assertThat(waiting).allSatisfy(reply -> assertThat(reply).isCompletedWithValueMatching(KvReply.Unavailable.class::isInstance));
  }

  @Test
  void callbacksMayWaitForOtherCalls() {
    try (KvClient own = connect()) {
      CompletableFuture<?>[] replies = IntStream.range(0, 2_000)
          .mapToObj(_ -> own.get("outer").thenApply(_ -> done(own.get("inner")))).toArray(CompletableFuture<?>[]::new);

      assertThat(CompletableFuture.allOf(replies)).succeedsWithin(PATIENCE);
      assertThat(replies).allSatisfy(reply -> assertThat(reply.join()).isEqualTo(new KvReply.NotFound()));
    }
  }

  @Test
  void closeWithdrawsWaitersAndFinishesReleasesDespiteAnInterruptAndACallbackThatBlocks() {
    HeldLock first = client.lock("{c}wanted", client.lease("{c}", TTL).join()).join();
    CoordinationClient own = connect();
    Lease lease = own.lease("{c}", TTL).join();
    CompletableFuture<HeldLock> waiter = own.lock("{c}wanted", lease);
    own.lock("{c}kept", lease).join();
    List<String> released = List.of("{c}1", "{c}2", "{c}3");
    List<HeldLock> locks = released.stream().map(name -> own.lock(name, lease).join()).toList();
    CompletableFuture<Void> closed = new CompletableFuture<Void>().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    lease.lost().thenRun(closed::join);

    List<CompletableFuture<KvReply>> releases = locks.stream().map(HeldLock::release).toList();
    Thread.currentThread().interrupt();
    own.close();

    assertThat(Thread.interrupted()).isTrue();
    first.close();
    assertThat(isFree("{c}wanted")).isTrue();
    assertThat(released).allMatch(KvClientTest::isFree);
    assertThat(isFree("{c}kept")).as("another thread may still work under this lock").isFalse();
    assertThat(waiter).failsWithin(PATIENCE).withThrowableThat().withCauseInstanceOf(CoordinationException.class);
    assertThat(releases).allSatisfy(release -> assertThat(release).succeedsWithin(PATIENCE));
    assertThat(closed.complete(null)).as("the callback has blocked until now").isTrue();
  }

  @Test
  void closeKeepsAHeldLockThatItsLeaseAsksForAgain() {
    CoordinationClient own = connect();
    Lease lease = own.lease("{again}", TTL).join();
    own.lock("{again}held", lease).join();
    own.lock("{again}released", lease).join().close();
    HeldLock other = client.lock("{again}released", client.lease("{again}", TTL).join()).join();
    var _ = own.lock("{again}released", lease);
    own.lock("{again}held", lease).join();
    for (int i = 0; i < 20; i++) { // They are sent one after another, so the last ones stay pending.
      var _ = own.lock("{again}held", lease);
    }

    own.close();

    other.close();
    assertThat(isFree("{again}held")).isFalse();
    assertThat(isFree("{again}released")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"loss", "waiter"})
  void aRevocationIsSentAlthoughItsCallbackClosesTheClient(String trigger) {
    String tag = "{" + trigger + "}";
    HeldLock first = client.lock(tag + "wanted", client.lease(tag, TTL).join()).join();
    CoordinationClient own = connect();
    Lease lease = own.lease(tag, TTL).join();
    CompletionStage<?> waiter = own.lock(tag + "wanted", lease);
    own.lock(tag + "held", lease).join();
    CompletionStage<Boolean> wasFreeInCallback = (trigger.equals("loss") ? lease.lost() : waiter).handle((_, _) -> {
      try (own) {
        return isFree(tag + "held");
      }
    });

    lease.close();

    first.close();
    assertThat(wasFreeInCallback).succeedsWithin(PATIENCE).isEqualTo(false);
    assertThat(List.of(tag + "wanted", tag + "held")).allMatch(KvClientTest::isFree);
  }

  @Test
  void aWaitEndsOnceItIsNoLongerWanted() {
    Key lock = Key.of("unwanted");
    client.lock("unwanted", client.lease("unwanted", TTL).join()).join();
    KvReply queued = done(client.execute(new KvRequest.Join(lock, client.lease("unwanted", TTL).join().lifetime(), 1, new byte[0], true)));
    Topic topic = Topic.prefix("unchanged/");
    Duration day = Duration.ofDays(1);
    AtomicBoolean isWanted = new AtomicBoolean(true);
    CompletionStage<KvReply> turn = client.awaitTurn(lock, queued, day, isWanted::get);
    CompletionStage<WatchReply> events = client.watches().current(topic, Optional.empty())
        .thenCompose(now -> client.watches().next(topic, ((WatchReply.Page) now).next(), day, isWanted::get));

    isWanted.set(false);

    assertThat(turn).succeedsWithin(PATIENCE).isEqualTo(queued);
    assertThat(events).succeedsWithin(PATIENCE).isInstanceOf(WatchReply.Page.class);
  }

  @Test
  void noWaitOutlastsTheClient() {
    client.lock("turn", client.lease("turn", TTL).join()).join();
    CoordinationClient own = connect();
    Lease lease = own.lease("turn", TTL).join();
    KvReply queued = done(own.execute(new KvRequest.Join(Key.of("turn"), lease.lifetime(), 1, new byte[0], true)));
    Topic topic = Topic.prefix("unchanged/");
    Supplier<List<CompletionStage<?>>> waits = () -> List.of(own.keepAlive(lease.id()), own.lease("turn", TTL),
        own.awaitTurn(Key.of("turn"), queued, TTL), own.watches().next(topic, WatchId.of(topic, 0), TTL),
        own.watch(topic, _ -> { }).thenCompose(Watch::ended), own.follow("unchanged/"));

    List<CompletionStage<?>> calls = new ArrayList<>(waits.get());
    own.close();
    calls.addAll(waits.get());

    calls.forEach(call -> assertThat(call.handle((_, _) -> true)).succeedsWithin(PATIENCE));
  }

  @Test
  void whatAClosingClientRefusesIsNotApplied() {
    CoordinationClient own = connect();
    List<Lease> leases = IntStream.range(0, 20).mapToObj(i -> own.lease("race/" + i, TTL).join()).toList();
    List<CompletableFuture<HeldLock>> locks = IntStream.range(0, 20).mapToObj(i -> own.lock("race/" + i, leases.get(i))).toList();
    CompletableFuture<Void> closed = CompletableFuture.runAsync(own::close, Thread::startVirtualThread);
    List<CompletableFuture<Boolean>> refusals = new ArrayList<>();
    while (!closed.isDone() && refusals.size() < 2_000) {
      refusals.add(own.put("raced/" + refusals.size(), new byte[1]).toCompletableFuture()
          .handle((reply, failure) -> failure != null || reply instanceof KvReply.Unavailable));
    }

    assertThat(closed).succeedsWithin(PATIENCE);
    assertThat(IntStream.range(0, refusals.size()).filter(i -> refusals.get(i).join()).mapToObj(i -> client.get("raced/" + i)))
        .allMatch(read -> done(read) instanceof KvReply.NotFound);
    assertThat(IntStream.range(0, locks.size()).filter(i -> locks.get(i).handle((held, _) -> held == null).join()))
        .allMatch(i -> isFree("race/" + i));
  }

  @Test
  void aLeaseOrWatchThatEndsUnaskedLogsWhy() throws InterruptedException {
    BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
      @Override
      protected void append(ILoggingEvent line) {
        if (line.getFormattedMessage().contains("logged")) {
          lines.add(line.getFormattedMessage());
        }
      }
    };
    Logger log = (Logger) LoggerFactory.getLogger(Lease.class.getPackageName());
    appender.start();
    log.addAppender(appender);
    try {
      client.lease("logged/closed", TTL).join().close();
      Lease revoked = client.lease("logged", TTL).join();
      done(client.execute(new KvRequest.Revoke(revoked.id())));
      assertThat(client.lock("logged", revoked)).failsWithin(PATIENCE);
      assertThat(lines.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isEqualTo("The lease for 'logged' is lost: the store no longer has it");

      client.watch(Topic.key("logged"), _ -> {
        throw new IllegalStateException("a bug in the listener");
      }).join();
      done(client.put("logged", new byte[1]));
      assertThat(lines.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS)).startsWith("The watch of ['logged'");
    } finally {
      log.detachAppender(appender);
    }
  }

  @Test
  void aClosedClientRefusesRequests() {
    KvClient alone = KvClients.connect(List.of(deadContact()), ConfigFactory.load());
    alone.close();
    alone.close();
    assertThat(alone.get("a").toCompletableFuture()).isCompletedExceptionally()
        .failsWithin(Duration.ZERO).withThrowableThat().havingCause().withMessage("the client is closed");
  }

  @Test
  void anInvalidContactIsRefused() {
    assertThatThrownBy(() -> KvClients.connect(List.of("nowhere"), ConfigFactory.empty()))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("host:port, not 'nowhere'");
    assertThatThrownBy(() -> KvClients.connect(List.of(), ConfigFactory.empty())).isInstanceOf(IllegalArgumentException.class);
  }

  private static boolean isFree(String lock) {
    try (Lease lease = client.lease(lock, TTL).join()) {
      return client.tryLock(lock, lease).join().isPresent();
    }
  }

  private static KvReply done(CompletionStage<KvReply> reply) {
    return reply.toCompletableFuture().join();
  }
}
