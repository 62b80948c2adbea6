package io.flotilla.etcd.gateway;

import io.flotilla.cluster.SlowDispatcher;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.etcd.gateway.GatewayMessage.FailCall;
import io.flotilla.etcd.gateway.GatewayMessage.RequestReceived;
import io.flotilla.etcd.gateway.GatewayMessage.RequestsEnded;
import io.flotilla.etcd.gateway.GatewayMessage.Stop;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.EtcdException;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.Request;
import io.flotilla.port.budget.Account;
import io.flotilla.port.budget.FairBudget;
import io.flotilla.port.budget.User;
import io.flotilla.traffic.RequestListener;
import io.flotilla.traffic.Tenant;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A node's gateway to the group of etcd's keys. A port opens an {@link Exchange} for each call. Thread-safe. */
public final class Gateway {
  /** The figures of the gateway at one moment. */
  public record Status(int watchers, long answerBytes) {}

  /** The port's side of one call. Thread-safe. */
  public final class Exchange {
    private final Call call;

    private Exchange(Call call) {
      this.call = call;
    }

    /** Passes on a request of the method's type. The result completes once the request needs no more memory. */
    public CompletionStage<Void> receive(Request request) {
      CompletableFuture<Void> handled = new CompletableFuture<>();
      self.tell(new RequestReceived(call, request, handled));
      return handled;
    }

    /** Counts bytes of the call's connection as the call's progress, so that it does not count as stalled. */
    public void onConnectionSent(long bytes) {
      call.memory.onSent(bytes);
    }

    /** How long the call has waited for admission so far. */
    public long throttledNanos() {
      return call.turns.waitedNanos();
    }

    /** The client of a stream sends no more requests. */
    public void endRequests() {
      self.tell(new RequestsEnded(call));
    }

    /**
     * The client has gone, or the port has refused a request. The call ends with this error, unless it has already
     * ended.
     */
    public void fail(EtcdError error) {
      self.tell(new FailCall(call, error));
    }
  }

  private final Access access;
  private final GatewayEvents events;
  private final RequestListener listener;
  private final EtcdGroup group;
  private final Leadership leadership;
  private final Alarms alarms;
  private final Health health;
  private final FairBudget answers;
  private final WatcherCount watchers;
  private final SharedEvents sharedEvents = new SharedEvents();
  private final Self self;
  private final ActorSystem<?> system;

  /** {@code spoolFolder} is for the temporary file of a snapshot. */
  public Gateway(NodeContext node, GatewaySettings settings, Access access, GatewayEvents events, Path spoolFolder) {
    this.access = access;
    this.events = events;
    system = node.system();
    listener = node.requests();
    group = new EtcdGroup(node.groups(), settings.requestTimeout());
    Replicas replicas = new Replicas(node);
    leadership = new Leadership(replicas, events);
    alarms = new Alarms(replicas);
    health = new Health(group, replicas, leadership, alarms);
    answers = new FairBudget(settings.maxAnswerBytes(), settings.answerAllowanceBytes(), node.time()::nanos);
    watchers = new WatcherCount(settings.watchers());
    self = new Self(node.spawnOnLoops(behavior(node, settings, spoolFolder), "etcd-gateway"), node.time(), events);
  }

  private Behavior<GatewayMessage> behavior(NodeContext node, GatewaySettings settings, Path spoolFolder) {
    return Behaviors.setup(actor -> {
      Self own = new Self(actor.getSelf(), node.time(), events);
      return Dispatcher.create(new GatewayContext(node, settings, access, group, answers, leadership, alarms, own), watchers, spoolFolder);
    });
  }

  /** For work of the port that would hold its thread. */
  public Executor slowWork() {
    return SlowDispatcher.of(system);
  }

  /** Each connection needs one, for the answers that its client has not taken yet. */
  public Account newAccount(User user) {
    return answers.newAccount(user);
  }

  public Exchange open(Method method, Metadata metadata, Tenant tenant, Account account, Sink sink) {
    return new Exchange(new Call(method, metadata, tenant, sink, account, self, sharedEvents));
  }

  /** Counts a call that the port does not open, and returns the exception for it. */
  public EtcdException refuse(Method method, EtcdError error) {
    EtcdError sent = error.forCallOf(method);
    events.started(method);
    events.ended(method, sent.code(), 0);
    return sent.exception();
  }

  public User userBeforeLogin() {
    return access.isOn() ? User.STRANGER : User.UNCHECKED;
  }

  /** Throws an {@link EtcdException} if the caller's credential is wrong, or is missing with access control. */
  public User userOf(Metadata metadata) {
    return User.admitted(access.nameOf(metadata));
  }

  /** Throws an {@link EtcdException} unless the caller may read the metrics. */
  public void admitScraper(Metadata metadata) {
    access.admitAnyName(metadata, "GET /metrics");
  }

  /** The port reports its calls here. */
  public RequestListener listener() {
    return listener;
  }

  public Health health() {
    return health;
  }

  /** Whether the node has known no leader for a second. */
  public boolean hasLostLeader() {
    return leadership.isLost();
  }

  public boolean hasSeenLeader() {
    return leadership.hasSeenLeader();
  }

  public Status status() {
    return new Status(watchers.count(), answers.heldBytes());
  }

  /**
   * Refuses new calls, and ends those that may wait. Their clients continue at other nodes. The result completes when
   * all have ended.
   */
  public CompletionStage<Void> stop() {
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    self.tell(new Stop(stopped));
    return stopped;
  }
}
