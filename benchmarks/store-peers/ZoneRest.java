import module java.base;

/** The rows of Flotilla's REST API. */
final class ZoneRest {
  static final List<ZoneRow> ROWS = List.of(
      new ZoneRow("rest-put", "REST: PUT", run -> new ZoneRest(run).put()),
      new ZoneRow("rest-get", "REST: GET", run -> new ZoneRest(run).get()),
      new ZoneRow("rest-txn", "REST: batch with a put and 8 gets", run -> new ZoneRest(run).txn()),
      new ZoneRow("rest-page", "REST: list 500 of 10,000 keys of 1 KB", run -> new ZoneRest(run).list(ZoneRow.PAGE_KEYS)),
      new ZoneRow("rest-list", "REST: list 10,000 keys of 1 KB", run -> new ZoneRest(run).list(ZoneRow.LIST_KEYS)),
      new ZoneRow("rest-event", "REST: from a PUT to its event", run -> new ZoneRest(run).event()),
      new ZoneRow("rest-replay", "REST: a watch from 10,000 events ago", run -> new ZoneRest(run).replay()),
      new ZoneRow("rest-bulk", "REST: 64 PUTs of 100 KB at once", run -> new ZoneRest(run).bulk()));

  private static final int PORT = 8080;
  private static final String KEY = "/v1/kv/one";
  private static final String VALUE_FIELD = "\"value\":\"";
  private static final Map<String, String> JSON = Map.of("Content-Type", "application/json");
  private static final List<String> VALUES = Stream.generate(() -> ZoneRow.randomBytes(ZoneRow.LIST_VALUE_BYTES))
      .map(Base64.getEncoder()::encodeToString).limit(ZoneRow.LIST_KEYS).toList();
  private static boolean hasList;

  private final ZoneRun run;
  private final BareHttp http;
  private final byte[] value = ZoneRow.randomBytes(ZoneRow.VALUE_BYTES);
  private long version;

  private ZoneRest(ZoneRun run) throws IOException {
    this.run = run;
    http = new BareHttp(run.connect(PORT));
    version = Long.parseLong(field("version", sendPut().response()));
  }

  static boolean leads(int host, String group) throws IOException {
    try (Socket socket = ZoneRun.open(host, PORT)) {
      return sendGet(new BareHttp(socket), "/v1/groups/" + group).response().contains("\"leader\":\"n" + host + "\"");
    } catch (ProtocolException _) {
      return false; // A service creates its group after the nodes' start.
    }
  }

  private void put() throws Exception {
    run.repeat(() -> expectNextVersion(run.time(() -> sendPut().response())));
  }

  private void get() throws Exception {
    run.repeat(() -> ZoneRow.expect("the value", BareHttp.text(value), run.time(() -> sendGet(http, KEY).response())));
  }

  private void txn() throws Exception {
    fillListOnce();
    String batch = batchOf(Stream.concat(Stream.of(putOf("one", Base64.getEncoder().encodeToString(value))),
        IntStream.range(0, ZoneRow.GETS).mapToObj(i -> "{\"op\":\"get\",\"key\":\"" + ZoneRow.key("list", i) + "\"}")));
    run.repeat(() -> expectValues(ZoneRow.GETS, valuesIn(run.time(() -> http.send("POST", "/v1/batch", JSON, batch).response()))));
  }

  private void list(int count) throws Exception {
    fillListOnce();
    run.repeat(() -> expectValues(count, run.time(() -> {
      List<CharBuffer> values = new ArrayList<>();
      for (String cursor = ""; values.size() < count;) {
        String page = sendGet(http, "/v1/kv?prefix=list/&limit=" + (count - values.size()) + cursor).response();
        values.addAll(valuesIn(page));
        cursor = "&cursor=" + field("cursor", page);
      }
      return values;
    })));
  }

  private void event() throws Exception {
    BareHttp watch = sendGet(new BareHttp(run.connect(PORT)), "/v1/watch?key=one");
    watch.head();
    run.repeat(() -> {
      expectNextVersion(run.time(() -> {
        sendPut();
        return nextChanges(watch);
      }));
      http.response();
    });
  }

  private void replay() throws Exception {
    String start = field("next", sendGet(http, "/v1/watch?prefix=list/&wait=0s").response());
    fillList();
    run.repeat(() -> {
      try (Socket socket = ZoneRun.open(run.host, PORT)) {
        expectValues(ZoneRow.LIST_KEYS, run.time(() -> {
          BareHttp watch = sendGet(new BareHttp(socket), "/v1/watch?prefix=list/&after=" + start);
          watch.head();
          List<CharBuffer> values = new ArrayList<>();
          while (values.size() < ZoneRow.LIST_KEYS) {
            values.addAll(valuesIn(nextChanges(watch)));
          }
          return values;
        }));
      }
    });
  }

  private void bulk() throws Exception {
    String large = BareHttp.text(ZoneRow.randomBytes(ZoneRow.BULK_VALUE_BYTES));
    List<BareHttp> connections = new ArrayList<>();
    while (connections.size() < ZoneRow.BULK_PUTS) {
      connections.add(new BareHttp(run.connect(PORT)));
    }
    run.repeatBurst(() -> run.time(() -> {
      for (int i = 0; i < connections.size(); i++) {
        connections.get(i).send("PUT", ZoneRow.key("/v1/kv/bulk", i), Map.of(), large);
      }
      for (BareHttp connection : connections) {
        connection.response();
      }
      return this;
    }));
  }

  private void fillListOnce() throws IOException {
    if (!hasList) {
      fillList();
    }
  }

  private void fillList() throws IOException {
    for (int first = 0; first < ZoneRow.LIST_KEYS; first += ZoneRow.FILL_BATCH) {
      Stream<String> puts = IntStream.range(first, first + ZoneRow.FILL_BATCH).mapToObj(i -> putOf(ZoneRow.key("list", i), VALUES.get(i)));
      http.send("POST", "/v1/batch", JSON, batchOf(puts)).response();
    }
    hasList = true;
  }

  private BareHttp sendPut() throws IOException {
    return http.send("PUT", KEY, Map.of(), BareHttp.text(value));
  }

  private static BareHttp sendGet(BareHttp connection, String target) throws IOException {
    return connection.send("GET", target, Map.of(), "");
  }

  /** Returns whole events, of which at least one is a change. */
  private static String nextChanges(BareHttp watch) throws IOException {
    String events = "";
    while (!events.endsWith("\n\n") || !events.contains(VALUE_FIELD)) {
      events = events.concat(watch.chunk());
    }
    return events;
  }

  private void expectNextVersion(String json) {
    ZoneRow.expect("the version", ++version, Long.parseLong(field("version", json)));
  }

  private static void expectValues(int count, List<CharBuffer> found) {
    ZoneRow.expect("the number of keys", count, found.size());
    for (int i = 0; i < count; i++) {
      ZoneRow.expect("a value", VALUES.get(i), found.get(i).toString());
    }
  }

  /** Skips the list's values by their known length, which a JSON parser could not. */
  private static List<CharBuffer> valuesIn(String json) {
    List<CharBuffer> values = new ArrayList<>();
    for (int field, end = 0; (field = json.indexOf(VALUE_FIELD, end)) >= 0;) {
      int start = field + VALUE_FIELD.length();
      end = start + VALUES.getFirst().length();
      values.add(CharBuffer.wrap(json, start, end));
    }
    return values;
  }

  private static String field(String name, String json) {
    return json.substring(json.lastIndexOf('"' + name + "\":")).split("[\":,}]+", 4)[2];
  }

  private static String putOf(String key, String base64) {
    return "{\"op\":\"put\",\"key\":\"" + key + "\"," + VALUE_FIELD + base64 + "\"}";
  }

  private static String batchOf(Stream<String> operations) {
    return operations.collect(Collectors.joining(",", "{\"ops\":[", "]}"));
  }
}
