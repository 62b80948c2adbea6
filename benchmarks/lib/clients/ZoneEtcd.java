import module java.base;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.MessageLite;
import io.etcd.jetcd.api.*;

/** The rows of etcd's protocol. */
final class ZoneEtcd {
  static final List<ZoneRow> ROWS = List.of(
      new ZoneRow("etcd-put", "etcd: Put", run -> new ZoneEtcd(run).put()),
      new ZoneRow("etcd-get", "etcd: Range", run -> new ZoneEtcd(run).get()),
      new ZoneRow("etcd-txn", "etcd: Txn with a put and 8 gets", run -> new ZoneEtcd(run).txn()),
      new ZoneRow("etcd-page", "etcd: list 500 of 10,000 keys of 1 KB", run -> new ZoneEtcd(run).list(ZoneRow.PAGE_KEYS)),
      new ZoneRow("etcd-list", "etcd: list 10,000 keys of 1 KB", run -> new ZoneEtcd(run).list(0)),
      new ZoneRow("etcd-event", "etcd: from a Put to its event", run -> new ZoneEtcd(run).event()),
      new ZoneRow("etcd-replay", "etcd: a watch from 10,000 events ago", run -> new ZoneEtcd(run).replay()),
      new ZoneRow("etcd-bulk", "etcd: 64 Puts of 100 KB at once", run -> new ZoneEtcd(run).bulk()));

  private static final int PORT_BASE = 27470;
  private static final int WATCH_SYNC_MILLIS = 100;
  private static final String KEY = "one/key";
  private static final List<ByteString> VALUES = Stream.generate(() -> random(ZoneRow.LIST_VALUE_BYTES)).limit(ZoneRow.LIST_KEYS).toList();
  private static boolean hasList;

  private final ZoneRun run;
  private final BareGrpc grpc;
  private ByteString value;
  private long revision;

  private ZoneEtcd(ZoneRun run) throws IOException {
    this.run = run;
    grpc = new BareGrpc(run.connect(PORT_BASE + run.host));
    revision = revisionOf(grpc.start("KV/Put", nextPut().build()).next());
  }

  static boolean leads(int host) throws IOException {
    try (Socket socket = ZoneRun.open(host, PORT_BASE + host)) {
      var status = StatusResponse.parseFrom(new BareGrpc(socket).start("Maintenance/Status", StatusRequest.getDefaultInstance()).next());
      return status.getLeader() == status.getHeader().getMemberId();
    }
  }

  private void put() throws Exception {
    run.repeat(() -> ZoneRow.expect("the revision", ++revision, revisionOf(timed("KV/Put", nextPut().build()))));
  }

  private void get() throws Exception {
    run.repeat(() ->
        ZoneRow.expect("the value", value, RangeResponse.parseFrom(timed("KV/Range", range(KEY).build())).getKvs(0).getValue()));
  }

  private void txn() throws Exception {
    fillListOnce();
    TxnRequest.Builder txn = TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(nextPut()));
    for (int i = 0; i < ZoneRow.GETS; i++) {
      txn.addSuccess(RequestOp.newBuilder().setRequestRange(range(ZoneRow.key("list", i))));
    }
    run.repeat(() -> expectValues(ZoneRow.GETS, TxnResponse.parseFrom(timed("KV/Txn", txn.build())).getResponsesList().stream()
        .flatMap(response -> response.getResponseRange().getKvsList().stream()).toList()));
  }

  private void list(int limit) throws Exception {
    fillListOnce();
    RangeRequest request = range("list/").setRangeEnd(bytes("list0")).setLimit(limit).build();
    run.repeat(() -> expectValues(limit == 0 ? ZoneRow.LIST_KEYS : limit, RangeResponse.parseFrom(timed("KV/Range", request)).getKvsList()));
  }

  private void event() throws Exception {
    BareGrpc.Call watch = watch("one", 0);
    run.repeat(() -> {
      PutRequest request = nextPut().build();
      var putAndEvents = run.time(() -> Map.entry(grpc.start("KV/Put", request), events(watch, 1)));
      ZoneRow.expect("the event's value", value, putAndEvents.getValue().getFirst().getValue());
      ZoneRow.expect("the revision", ++revision, revisionOf(putAndEvents.getKey().next()));
    });
  }

  /** The events are the newest ones, because etcd reads all later revisions of other keys too. */
  private void replay() throws Exception {
    fill("replay");
    run.repeat(() -> {
      // etcd serves such watchers periodically. Without a random pause, each would wait for a whole period.
      Thread.sleep(ThreadLocalRandom.current().nextInt(WATCH_SYNC_MILLIS));
      expectValues(ZoneRow.LIST_KEYS, run.time(() -> {
        BareGrpc.Call watch = watch("replay", revision + 1);
        List<KeyValue> events = events(watch, ZoneRow.LIST_KEYS);
        watch.cancel();
        return events;
      }));
    });
    remove("replay");
  }

  private void bulk() throws Exception {
    List<PutRequest> puts = IntStream.range(0, ZoneRow.BULK_PUTS)
        .mapToObj(i -> putOf(ZoneRow.key("bulk", i), random(ZoneRow.BULK_VALUE_BYTES)).build()).toList();
    run.repeatBurst(() -> {
      long expected = revision + puts.size();
      for (CodedInputStream response : run.time(() -> callAll("KV/Put", puts))) {
        revision = Math.max(revision, revisionOf(response));
      }
      ZoneRow.expect("the revision", expected, revision);
    });
    remove("bulk");
  }

  private CodedInputStream timed(String method, MessageLite request) throws Exception {
    return run.time(() -> grpc.start(method, request).next());
  }

  private List<CodedInputStream> callAll(String method, List<? extends MessageLite> requests) throws IOException {
    List<BareGrpc.Call> calls = new ArrayList<>();
    for (MessageLite request : requests) {
      calls.add(grpc.start(method, request));
    }
    List<CodedInputStream> responses = new ArrayList<>();
    for (BareGrpc.Call call : calls) {
      responses.add(call.next());
    }
    return responses;
  }

  private BareGrpc.Call watch(String folder, long startRevision) throws IOException {
    var create = WatchCreateRequest.newBuilder().setKey(bytes(folder + "/")).setRangeEnd(bytes(folder + "0")).setStartRevision(startRevision);
    BareGrpc.Call watch = grpc.start("Watch/Watch", WatchRequest.newBuilder().setCreateRequest(create).build());
    ZoneRow.expect("created", true, WatchResponse.parseFrom(watch.next()).getCreated());
    return watch;
  }

  private static List<KeyValue> events(BareGrpc.Call watch, int count) throws IOException {
    List<KeyValue> events = new ArrayList<>();
    while (events.size() < count) {
      WatchResponse response = WatchResponse.parseFrom(watch.next());
      ZoneRow.expect("canceled", false, response.getCanceled());
      response.getEventsList().forEach(event -> events.add(event.getKv()));
    }
    return events;
  }

  private void fillListOnce() throws IOException {
    if (!hasList) {
      fill("list");
      hasList = true;
    }
  }

  private void fill(String folder) throws IOException {
    for (int first = 0; first < ZoneRow.LIST_KEYS; first += ZoneRow.FILL_BATCH) {
      TxnRequest.Builder txn = TxnRequest.newBuilder();
      for (int i = first; i < first + ZoneRow.FILL_BATCH; i++) {
        txn.addSuccess(RequestOp.newBuilder().setRequestPut(putOf(ZoneRow.key(folder, i), VALUES.get(i))));
      }
      grpc.start("KV/Txn", txn.build()).next();
    }
  }

  /** Otherwise the faster system would have the larger store in the later rows. */
  private void remove(String folder) throws IOException {
    var delete = DeleteRangeRequest.newBuilder().setKey(bytes(folder + "/")).setRangeEnd(bytes(folder + "0")).build();
    revision = DeleteRangeResponse.parseFrom(grpc.start("KV/DeleteRange", delete).next()).getHeader().getRevision();
    grpc.start("KV/Compact", CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build()).next();
  }

  private static void expectValues(int count, List<KeyValue> found) {
    ZoneRow.expect("the number of keys", count, found.size());
    for (int i = 0; i < count; i++) {
      ZoneRow.expect("a value", VALUES.get(i).asReadOnlyByteBuffer(), found.get(i).getValue().asReadOnlyByteBuffer());
    }
  }

  private PutRequest.Builder nextPut() {
    value = random(ZoneRow.VALUE_BYTES);
    return putOf(KEY, value);
  }

  private static PutRequest.Builder putOf(String key, ByteString value) {
    return PutRequest.newBuilder().setKey(bytes(key)).setValue(value);
  }

  private static RangeRequest.Builder range(String key) {
    return RangeRequest.newBuilder().setKey(bytes(key));
  }

  private static long revisionOf(CodedInputStream putResponse) throws IOException {
    return PutResponse.parseFrom(putResponse).getHeader().getRevision();
  }

  private static ByteString random(int count) {
    return ByteString.copyFrom(ZoneRow.randomBytes(count));
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }
}
