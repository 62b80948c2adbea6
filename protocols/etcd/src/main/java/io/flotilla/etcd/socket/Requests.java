package io.flotilla.etcd.socket;

import io.flotilla.etcd.gateway.Gateway;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.EtcdException;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.Protobuf;
import io.flotilla.etcd.wire.Request;
import io.flotilla.port.AllowedHosts;
import io.flotilla.port.ConnectionPlaces;
import io.flotilla.port.Link;
import io.flotilla.port.budget.FairBudget;
import io.flotilla.port.budget.User;
import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.Refusal;
import io.flotilla.traffic.Tenant;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out what a request is for, and counts the calls of all connections. Thread-safe. */
final class Requests {
  /** For a connection's first bytes, and for each request from its first byte to its last. */
  static final Duration ARRIVAL_LIMIT = Duration.ofSeconds(30);

  static final String MAX_CONNECTIONS = "flotilla.etcd.max-connections";
  static final EtcdError TOO_MANY_CALLS = EtcdError.overloaded("the node has too many open calls and streams", "flotilla.etcd.max-calls");
  static final EtcdError NO_MEMORY =
      EtcdError.overloaded("other requests hold too much of the port's memory", "flotilla.etcd.max-bytes-in-flight");
  private static final Logger LOG = LoggerFactory.getLogger(EtcdPort.class);
  /** etcd lets gRPC receive this much more than a request may have, and has another error beyond that. */
  private static final int GRPC_SPARE_BYTES = 512 * 1024;
  /** Any page could otherwise post to a port on loopback. */
  private static final EtcdError FROM_BROWSER =
      EtcdError.refusal(Code.PERMISSION_DENIED, Refusal.Kind.PERMISSION, "requests of web pages are refused");

  private final PortSettings settings;
  private final AllowedHosts hosts;
  private final Gateway gateway;
  private final PortMetrics metrics;
  private final PlainRequests plain;
  private final FairBudget calls;
  private final FairBudget memory;
  private final FairBudget paused;
  private final FairBudget probes =
      new FairBudget(PortSettings.PROBE_BYTES, PortSettings.PROBE_ALLOWANCE_BYTES, System::nanoTime);
  private final ConnectionPlaces places;

  Requests(PortSettings settings, AllowedHosts hosts, Gateway gateway, PortMetrics metrics) {
    this.settings = settings;
    this.hosts = hosts;
    this.gateway = gateway;
    this.metrics = metrics;
    places = new ConnectionPlaces(MAX_CONNECTIONS, settings.connections());
    plain = new PlainRequests(gateway, metrics);
    calls = new FairBudget(settings.maxCalls(), 1, System::nanoTime); // So strangers cannot keep a client from its login.
    memory = new FairBudget(settings.maxBytesInFlight(), PortSettings.ALLOWANCE_BYTES, System::nanoTime);
    paused = new FairBudget(settings.maxBytesInFlight(), 0, System::nanoTime);
  }

  PortSettings settings() {
    return settings;
  }

  Gateway gateway() {
    return gateway;
  }

  PortMetrics metrics() {
    return metrics;
  }

  ConnectionPlaces places() {
    return places;
  }

  /** Closes a connection that is not a probe's, so that its client tries another node. */
  void turnAway(Link link, String user) {
    LOG.warn("The limit of {} connections is reached ({}), so new ones serve only probes", settings.connections().limit(), MAX_CONNECTIONS);
    gateway.listener().onRefused(new Refusal(ClientPort.ETCD, Refusal.Kind.LIMIT, ClientAddress.of(link.peer()), user,
        "the port has too many connections", MAX_CONNECTIONS));
    link.closeSoon();
  }

  Accounts newAccounts() {
    return new Accounts(calls.newAccount(User.STRANGER), memory.newAccount(User.STRANGER), paused.newAccount(User.STRANGER),
        gateway.newAccount(User.STRANGER), probes.newAccount(User.STRANGER));
  }

  FairBudget memory() {
    return memory;
  }

  int calls() {
    return (int) calls.heldBytes();
  }

  CallReport newReport(Peer peer) {
    return new CallReport(gateway.listener(), peer.address);
  }

  /** Only HTTP/2 can carry gRPC. */
  Incoming open(Head head, Outlet outlet, boolean isHttp2) {
    boolean isGrpc = isHttp2
        && head.header("content-type").filter(type -> type.startsWith(GrpcCall.CONTENT_TYPE)).isPresent();
    head.report().onPath(head.path());
    try {
      FROM_BROWSER.unless(head.header("origin").isEmpty());
      if (!isHttp2) { // Browsers speak HTTP/2 only with TLS, and gRPC's clients send all kinds of host names.
        checkHost(head);
      }
      if (!head.method().equals("POST")) {
        return answerPlainly(head, outlet);
      }
      String path = head.path();
      Optional<Method> known = isGrpc ? Method.ofGrpcPath(path) : Method.ofJsonPath(path);
      known.ifPresent(head.report()::onMethod);
      var _ = recognise(head);
      Method method = known.orElseThrow(() -> refusalOf(path, isGrpc).exception());
      if (!maybeTakePlace(head.peer(), method)) {
        head.peer().isTurnedAway = true;
        turnAway(head.peer().link, head.report().user());
        head.report().onEnded(Code.UNAVAILABLE);
        return Incoming.IGNORED;
      }
      PortCall call = isGrpc ? new GrpcCall(this, method, head, outlet) : new JsonCall(this, method, head, outlet);
      if (!call.tryTakePlace()) {
        throw gateway.refuse(method, TOO_MANY_CALLS);
      }
      return call;
    } catch (EtcdException refused) {
      head.report().onFailed(refused.error());
      var _ = isGrpc ? GrpcCall.refuse(outlet, refused.error()) : JsonCall.refuse(outlet, refused.error());
      return Incoming.IGNORED;
    }
  }

  /** As at the REST API, probes are served for each name. */
  private void checkHost(Head head) {
    if (head.method().equals("POST") || head.path().equals("/metrics")) {
      hosts.refusalOf(head.header("host").orElse("")).ifPresent(refusal -> {
        throw EtcdError.refusal(Code.PERMISSION_DENIED, Refusal.Kind.PERMISSION, refusal).exception();
      });
    }
  }

  /**
   * New connections displace one until it has had a caller with a name. Returns the error for this caller if it has had
   * none.
   */
  Optional<EtcdError> recognise(Head head) {
    Peer peer = head.peer();
    try {
      Optional<User> user = Optional.of(gateway.userOf(head.metadata()));
      head.report().onIdentified(user.get());
      if (!user.equals(peer.user)) {
        peer.user = user;
        peer.accounts.logIn(user.get());
      }
      peer.place.maybeTakeFree(peer.tenant());
      return Optional.empty();
    } catch (EtcdException nameless) {
      return peer.user.isPresent() ? Optional.empty() : Optional.of(nameless.error());
    }
  }

  /** Whether the call may go on. A client with a password must log in before it can claim a place. */
  private boolean maybeTakePlace(Peer peer, Method method) {
    if (peer.user.isEmpty()) {
      return method == Method.AUTHENTICATE ? places.mayHavePlaceFor(Tenant.STRANGERS) : !places.areTaken();
    }
    peer.place.maybeTake(peer.tenant());
    return peer.place.isTaken();
  }

  private static EtcdError refusalOf(String path, boolean isGrpc) {
    return isGrpc || path.startsWith("/v3/") ? Method.refusalOf(path)
        : EtcdError.refusal(Code.NOT_FOUND, Refusal.Kind.UNSUPPORTED, "this port has only etcd's API of version 3, below /v3/");
  }

  private Incoming answerPlainly(Head head, Outlet outlet) {
    var _ = recognise(head);
    if (!plain.maybeAnswer(head, outlet)) {
      throw (Method.ofJsonPath(head.path()).isPresent()
          ? EtcdError.unsupported("the method must be POST")
          : refusalOf(head.path(), false)).exception();
    }
    return Incoming.IGNORED;
  }

  void checkSize(long messageBytes) {
    long grpcBytes = (long) settings.maxRequestBytes() + GRPC_SPARE_BYTES;
    if (messageBytes > grpcBytes) {
      throw EtcdError.messageTooLarge(messageBytes, grpcBytes).exception();
    }
    EtcdError.TOO_LARGE.unless(messageBytes <= settings.maxRequestBytes());
  }

  Request decode(Method method, byte[] message) {
    return decode(method, ByteBuffer.wrap(message));
  }

  Request decode(Method method, ByteBuffer message) {
    checkSize(message.remaining());
    metrics.received(message.remaining());
    return Protobuf.decode(method.request(), message, settings.maxElements());
  }
}
