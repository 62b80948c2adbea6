import module java.base;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.PutRequest;

/** Writes small values at a fixed rate to all nodes, and holds a lock or a session at each port that the system has. */
final class QuietUser {
  /** Each has one write per second, so a slow write does not keep the next from being sent. */
  private static final int CONNECTIONS = 40;
  private static final int VALUE_BYTES = 256;
  private static final int FIRST_KEY = 1_000_000;
  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int LEASE_SECONDS = 2;
  private static final int SESSION_MILLIS = 4_000;
  private static final Pattern LEASE = Pattern.compile("\"lease\":\"([^\"]+)\"");

  private interface Request {
    boolean succeeds() throws IOException;
  }

  final LongAdder errors = new LongAdder();
  final LongAdder losses = new LongAdder();
  private final Queue<Long> latencyNanos = new ConcurrentLinkedQueue<>();
  private final NeighbourUser user;

  QuietUser(NeighbourUser user) {
    this.user = user;
  }

  /** The locks are taken at the node of the flood, and only when it begins. Otherwise they could expire while threads start. */
  List<Neighbours.Task> connect(String protocol, int floodedNode) throws IOException {
    List<Neighbours.Task> tasks = new ArrayList<>();
    for (int number = 0; number < CONNECTIONS; number++) {
      tasks.add(writer(user.open(protocol, number % NeighbourUser.NODES), number));
    }
    if (NeighbourUser.isServed("zookeeper")) {
      tasks.add(span -> hold(new WritePipelines.ZooKeeper(user.connect("zookeeper", floodedNode), false, SESSION_MILLIS)::ping, span));
    }
    if (NeighbourUser.isServed("etcd")) {
      tasks.add(span -> hold(lockInEtcd(new BareGrpc(user.connect("etcd", floodedNode))), span));
    }
    if (NeighbourUser.isServed("rest")) {
      tasks.add(span -> hold(lockByRest(new BareHttp(user.connect("rest", floodedNode))), span));
    }
    return tasks;
  }

  /** The latency counts from the moment when a write was due, also for one that fails. */
  private Neighbours.Task writer(SustainedWrites.Pipeline pipeline, int number) {
    return span -> {
      for (long due = span.beginNanos() + number * SECOND_NANOS / CONNECTIONS; due < span.endNanos(); due += SECOND_NANOS) {
        while (System.nanoTime() < due) {
          LockSupport.parkNanos(due - System.nanoTime());
        }
        errors.add(fails(() -> {
          pipeline.send(FIRST_KEY + number, NeighbourFlood.randomValue(VALUE_BYTES));
          return pipeline.await();
        }) ? 1 : 0);
        latencyNanos.add(System.nanoTime() - due);
      }
    };
  }

  private void hold(Request renewal, Neighbours.Span span) {
    while (!fails(renewal)) {
      if (span.hasEnded()) {
        return;
      }
      LockSupport.parkNanos(LEASE_SECONDS * SECOND_NANOS / 3);
    }
    losses.increment();
  }

  private static boolean fails(Request request) {
    try {
      return !request.succeeds();
    } catch (IOException _) {
      return true;
    }
  }

  /** As in etcd's own recipe, the lock is a key with a lease. */
  private static Request lockInEtcd(BareGrpc grpc) throws IOException {
    var grant = LeaseGrantRequest.newBuilder().setTTL(LEASE_SECONDS).build();
    long lease = LeaseGrantResponse.parseFrom(grpc.start("Lease/LeaseGrant", grant).next()).getID();
    grpc.start("KV/Put", PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("lock/" + lease)).setLease(lease).build()).next();
    var renewal = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
    return () -> LeaseKeepAliveResponse.parseFrom(grpc.start("Lease/LeaseKeepAlive", renewal).next()).getTTL() > 0;
  }

  private static Request lockByRest(BareHttp http) throws IOException {
    String held = http.send("POST", "/v1/locks/" + UUID.randomUUID(), Map.of("Content-Type", "application/json"),
        "{\"ttl\":\"" + LEASE_SECONDS + "s\"}").response();
    String lease = LEASE.matcher(held).results().findFirst().orElseThrow().group(1);
    return () -> !http.send("POST", "/v1/leases/" + lease + "/keepalive", Map.of(), "").response().isEmpty();
  }

  double millisAt(double quantile) {
    return latencyNanos.stream().sorted().skip((long) (quantile * latencyNanos.size())).findFirst().orElse(0L) / 1e6;
  }
}
