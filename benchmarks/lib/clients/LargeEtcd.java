import module java.base;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnsafeByteOperations;
import io.etcd.jetcd.api.*;

/** One row of the benchmark large, for etcd's keys. Arguments: the row, the number of keys, and the ports with the leader's first. */
final class LargeEtcd {
  private static final String ALL = "/registry/";
  private static final int VALUE_BYTES = 1000, KEYS_PER_TXN = 100, KEYS_PER_FOLDER = 1000, PAGE_KEYS = 500;
  private static final int TXNS_IN_FLIGHT = 4, CALLS_IN_FLIGHT = 16, RENEWALS_IN_FLIGHT = 1000;
  private static final int GETS = 10_000, UPDATES = 20_000, LEASES = 50_000, LEASE_KEYS = 50_000;
  /** On a slow machine, revoking the leases takes minutes. None may expire meanwhile. */
  private static final int LEASE_SECONDS = 3600;
  private static final int RESUMING = 300, RESUMED_CHANGES = 50_000, MISSED_WRITES = 300_000, WATCHERS = 20_000, EVENTS = 500;
  /** A prime above each number of keys, so its multiples visit each key once. */
  private static final long STRIDE = 2_654_435_761L;
  private static final Duration LIST_LIMIT_PER_PAGE = Duration.ofMillis(30);

  private final Stopwatch stopwatch = new Stopwatch();
  private final SplittableRandom random = new SplittableRandom();
  private final byte[] noise = ZoneRow.randomBytes(16 << 20);
  private final List<BareGrpc> endpoints = new ArrayList<>();
  private final int keys;

  private LargeEtcd(int keys) {
    this.keys = keys;
  }

  static void main(String[] args) throws Exception {
    LargeEtcd run = new LargeEtcd(Integer.parseInt(args[1]));
    for (String port : List.of(args).subList(2, args.length)) {
      run.endpoints.add(new BareGrpc(Stopwatch.connect(port)));
    }
    run.measure(args[0]);
  }

  private void measure(String row) throws Exception {
    switch (row) {
      case "load" -> stopwatch.time(() -> putAll(keys, number -> put(key(shuffled(number)))));
      case "miss" -> stopwatch.time(() -> putAll(MISSED_WRITES, _ -> put(key(random.nextInt(keys)))));
      case "objects" -> putAll(keys, number -> configMap(shuffled(number)));
      case "get" -> stopwatch.time(this::get);
      case "update" -> stopwatch.time(this::update);
      case "count" -> stopwatch.timeMedian(5, () -> ZoneRow.expect("the count", (long) keys, range(prefix(ALL).setCountOnly(true)).getCount()));
      case "page" -> stopwatch.timeMedian(5, () -> listPages(1));
      case "pages" -> stopwatch.time(() -> listPages(12));
      case "list" -> stopwatch.timeWhole(() -> listPages(Math.ceilDiv(keys, PAGE_KEYS)));
      case "small-list" -> stopwatch.timeMedian(50, this::listFolder);
      case "lease-end" -> endLease();
      case "leases" -> renewLeases();
      case "resume" -> resume(number -> WatchCreateRequest.newBuilder().setKey(key(number)));
      case "resume-ranges" -> resume(number -> WatchCreateRequest.newBuilder().setKey(key(number)).setRangeEnd(key(number + 2)));
      case "event" -> event();
      case "compact" -> compact();
      case "read" -> ZoneRow.expect("the keys", 1, range(RangeRequest.newBuilder().setKey(key(0))).getKvsCount());
      default -> throw new IllegalArgumentException(row + ": unknown row");
    }
  }

  // Single keys

  private void get() throws IOException {
    callAll("KV/Range", GETS, CALLS_IN_FLIGHT, _ -> RangeRequest.newBuilder().setKey(key(random.nextInt(keys))).build(),
        call -> ZoneRow.expect("the value's size", VALUE_BYTES, RangeResponse.parseFrom(call.next()).getKvs(0).getValue().size()));
  }

  /** Kubernetes compares with the revision that it has cached. Reading that here would warm the servers' caches. */
  private void update() throws IOException {
    callAll("KV/Txn", UPDATES, CALLS_IN_FLIGHT, _ -> {
      ByteString key = key(random.nextInt(keys));
      return TxnRequest.newBuilder()
          .addCompare(Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.MOD).setResult(Compare.CompareResult.GREATER).setModRevision(0))
          .addSuccess(RequestOp.newBuilder().setRequestPut(put(key)))
          .addFailure(RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key))).build();
    }, call -> ZoneRow.expect("succeeded", true, TxnResponse.parseFrom(call.next()).getSucceeded()));
  }

  // Lists

  /** Returns the share of the pages that it has read within the limit. */
  private double listPages(int pages) throws IOException {
    long endNanos = System.nanoTime() + LIST_LIMIT_PER_PAGE.toNanos() * Math.max(pages, keys / PAGE_KEYS);
    RangeRequest.Builder request = prefix(ALL).setLimit(PAGE_KEYS);
    int page = 0;
    for (; page < pages && System.nanoTime() < endNanos; page++) {
      RangeResponse response = RangeResponse.parseFrom(endpoints.get(page % endpoints.size()).start("KV/Range", request.build()).next());
      int first = page * PAGE_KEYS;
      ZoneRow.expect("the count", (long) keys - first, response.getCount());
      ByteString last = key(Math.min(first + PAGE_KEYS, keys) - 1);
      ZoneRow.expect("the last key", last, response.getKvsList().getLast().getKey());
      request.setKey(last.concat(bytes("\0"))).setRevision(page == 0 ? response.getHeader().getRevision() : request.getRevision());
    }
    return (double) page / pages;
  }

  private void listFolder() throws IOException {
    ZoneRow.expect("the keys", KEYS_PER_FOLDER, range(prefix(folder(random.nextInt(keys / KEYS_PER_FOLDER)))).getKvsCount());
  }

  // Leases

  private void endLease() throws Exception {
    long lease = LeaseGrantResponse.parseFrom(leader().start("Lease/LeaseGrant", LeaseGrantRequest.newBuilder().setTTL(600).build()).next()).getID();
    putAll(LEASE_KEYS, number -> put(bytes("/leased/" + number)).setLease(lease));
    stopwatch.time(() -> leader().start("Lease/LeaseRevoke", LeaseRevokeRequest.newBuilder().setID(lease).build()).next());
    ZoneRow.expect("the lease's keys", 0L, range(prefix("/leased/").setCountOnly(true)).getCount());
  }

  /** Clients renew a lease three times in its TTL. So a system that needs 5 s can keep these leases alive with a TTL of 15 s. */
  private void renewLeases() throws Exception {
    long first = random.nextLong(1, 1L << 60);
    callAll("Lease/LeaseGrant", LEASES, 4 * CALLS_IN_FLIGHT,
        number -> LeaseGrantRequest.newBuilder().setID(first + number).setTTL(LEASE_SECONDS).build(), BareGrpc.Call::next);
    stopwatch.timeMedian(3, () -> renewAll(first));
    callAll("Lease/LeaseRevoke", LEASES, 4 * CALLS_IN_FLIGHT, number -> LeaseRevokeRequest.newBuilder().setID(first + number).build(),
        BareGrpc.Call::next);
  }

  private void renewAll(long first) throws IOException {
    BareGrpc.Call stream = leader().open("Lease/LeaseKeepAlive");
    for (int from = 0; from < LEASES; from += RENEWALS_IN_FLIGHT) {
      stream.send(LongStream.range(from, from + RENEWALS_IN_FLIGHT).mapToObj(n -> LeaseKeepAliveRequest.newBuilder().setID(first + n).build()).toList());
      for (int answer = 0; answer < RENEWALS_IN_FLIGHT; answer++) {
        ZoneRow.expect("the TTL", (long) LEASE_SECONDS, LeaseKeepAliveResponse.parseFrom(stream.next()).getTTL());
      }
    }
    stream.cancel();
  }

  // Watches and history

  /** Each watched key has changed once since the revision, and only even keys change. */
  private void resume(IntFunction<WatchCreateRequest.Builder> watchOf) throws Exception {
    long start = revision() + 1;
    IntUnaryOperator changed = number -> 2 * (int) (number * STRIDE % (keys / 2));
    putAll(RESUMED_CHANGES, number -> put(key(changed.applyAsInt(number))));
    List<WatchRequest> requests = IntStream.range(0, RESUMING)
        .mapToObj(n -> creation(watchOf.apply(changed.applyAsInt(n * (RESUMED_CHANGES / RESUMING))).setStartRevision(start))).toList();
    stopwatch.time(() -> {
      BareGrpc.Call stream = leader().open("Watch/Watch");
      stream.send(requests);
      for (int events = 0; events < RESUMING; ) {
        events += next(stream).getEventsCount();
      }
    });
  }

  /** Half of the watchers have a key, and half a prefix. */
  private void event() throws Exception {
    BareGrpc.Call stream = leader().open("Watch/Watch");
    for (int number = 0; number < WATCHERS; number += 2) {
      stream.send(List.of(creation(WatchCreateRequest.newBuilder().setKey(bytes("/watched/" + number + "/key"))),
          creation(WatchCreateRequest.newBuilder().setKey(bytes("/watched/" + (number + 1) + "/")).setRangeEnd(bytes("/watched/" + (number + 1) + "0")))));
      ZoneRow.expect("created", true, next(stream).getCreated() && next(stream).getCreated());
    }
    stopwatch.timeMedian(EVENTS, () -> {
      PutRequest request = put(bytes("/watched/" + random.nextInt(WATCHERS) + "/key")).build();
      BareGrpc.Call call = leader().start("KV/Put", request);
      ZoneRow.expect("the event's key", request.getKey(), next(stream).getEvents(0).getKv().getKey());
      call.next();
    });
  }

  private static WatchRequest creation(WatchCreateRequest.Builder watch) {
    return WatchRequest.newBuilder().setCreateRequest(watch).build();
  }

  private static WatchResponse next(BareGrpc.Call stream) throws IOException {
    WatchResponse response = WatchResponse.parseFrom(stream.next());
    ZoneRow.expect("canceled " + response.getCancelReason(), false, response.getCanceled());
    return response;
  }

  private void compact() throws Exception {
    CompactionRequest request = CompactionRequest.newBuilder().setRevision(revision()).setPhysical(true).build();
    stopwatch.time(() -> leader().start("KV/Compact", request).next());
  }

  // Kubernetes

  /** In the form that the API server stores. To create them through that server would take minutes. */
  private PutRequest.Builder configMap(int number) {
    String namespace = "team-" + number / KEYS_PER_FOLDER;
    String name = "object-" + number;
    ByteString metadata = field(1, bytes(name)).concat(field(3, bytes(namespace))).concat(field(5, bytes(UUID.randomUUID().toString())));
    ByteString text = bytes(Base64.getEncoder().encodeToString(ZoneRow.randomBytes(VALUE_BYTES * 3 / 4)));
    ByteString object = field(1, metadata).concat(field(2, field(1, bytes("text")).concat(field(2, text))));
    ByteString type = field(1, bytes("v1")).concat(field(2, bytes("ConfigMap")));
    return PutRequest.newBuilder().setKey(bytes(ALL + "configmaps/" + namespace + "/" + name))
        .setValue(bytes("k8s\0").concat(field(1, type)).concat(field(2, object)));
  }

  private static ByteString field(int number, ByteString content) {
    return UnknownFieldSet.newBuilder().addField(number, UnknownFieldSet.Field.newBuilder().addLengthDelimited(content).build()).build().toByteString();
  }

  // Requests

  private interface Check {
    void of(BareGrpc.Call call) throws IOException;
  }

  private void callAll(String method, int count, int inFlight, IntFunction<MessageLite> requestOf, Check check) throws IOException {
    Queue<BareGrpc.Call> calls = new ArrayDeque<>();
    for (int number = 0; number < count || !calls.isEmpty(); ) {
      if (number < count && calls.size() < inFlight) {
        calls.add(leader().start(method, requestOf.apply(number++)));
      } else {
        check.of(calls.remove());
      }
    }
  }

  private void putAll(int count, IntFunction<PutRequest.Builder> putOf) throws IOException {
    callAll("KV/Txn", count / KEYS_PER_TXN, TXNS_IN_FLIGHT, txn -> {
      // etcd refuses a transaction that puts a key twice.
      Map<ByteString, RequestOp> puts = new LinkedHashMap<>();
      for (int number = txn * KEYS_PER_TXN; number < (txn + 1) * KEYS_PER_TXN; number++) {
        PutRequest.Builder put = putOf.apply(number);
        puts.put(put.getKey(), RequestOp.newBuilder().setRequestPut(put).build());
      }
      return TxnRequest.newBuilder().addAllSuccess(puts.values()).build();
    }, BareGrpc.Call::next);
  }

  private RangeResponse range(RangeRequest.Builder request) throws IOException {
    return RangeResponse.parseFrom(leader().start("KV/Range", request.build()).next());
  }

  private long revision() throws IOException {
    return range(RangeRequest.newBuilder().setKey(key(0))).getHeader().getRevision();
  }

  private BareGrpc leader() {
    return endpoints.getFirst();
  }

  private PutRequest.Builder put(ByteString key) {
    return PutRequest.newBuilder().setKey(key).setValue(UnsafeByteOperations.unsafeWrap(noise, random.nextInt(noise.length - VALUE_BYTES), VALUE_BYTES));
  }

  private static RangeRequest.Builder prefix(String folder) {
    return RangeRequest.newBuilder().setKey(bytes(folder)).setRangeEnd(bytes(folder.substring(0, folder.length() - 1) + "0"));
  }

  private int shuffled(int number) {
    return (int) (number * STRIDE % keys);
  }

  /** The order of the keys is that of their numbers. Like the names of pods, they end with a hash. */
  private static ByteString key(int number) {
    return bytes(folder(number / KEYS_PER_FOLDER) + "worker-" + (KEYS_PER_FOLDER + number % KEYS_PER_FOLDER) + "-"
        + HexFormat.of().toHexDigits((int) (number * STRIDE)));
  }

  private static String folder(int number) {
    return ALL + "pods/team-" + (100_000 + number) + "/";
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }
}
