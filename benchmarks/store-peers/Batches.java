static final int CLIENTS = 64;
static final int ACCOUNTS = 10_000;
static final String VALUE = "MTAwMDAwMDA=";

/** Batches of two checks and two puts over HTTP. The arguments are the URLs of the leaders of g1 and of etcd. */
void main(String[] arguments) throws Exception {
  Supplier<String> put = () -> request("PUT /v1/kv/" + key("a"), VALUE);
  Clients.Work puts = sending(arguments[0], put);
  Clients.Work oneGroup = sending(arguments[0], () -> batch(key("a"), key("a")));
  Pairs.compare("batches/s in one group, beside PUT/s", 12, () -> Clients.perSecond(CLIENTS, oneGroup), () -> Clients.perSecond(CLIENTS, puts));
  Clients.Work etcd = sending(arguments[1], () -> txn(key("a"), key("a")));
  Pairs.compare("the same beside etcd's txn", 1, () -> Clients.perSecond(CLIENTS, oneGroup), () -> Clients.perSecond(CLIENTS, etcd));
  Clients.Work twoGroups = sending(arguments[0], () -> batch(key("a"), key("z")));
  Clients.Work morePuts = sending(arguments[0], put);
  Pairs.compare("batches/s over two groups, beside PUT/s", 10, () -> Clients.perSecond(CLIENTS, twoGroups), () -> Clients.perSecond(CLIENTS, morePuts));
  Pairs.compare("µs for one client's batch over two groups, beside a PUT", 1, () -> Pairs.median(Clients.micros(1, twoGroups).stream()),
      () -> Pairs.median(Clients.micros(1, morePuts).stream()));
}

String key(String prefix) {
  return prefix + ThreadLocalRandom.current().nextInt(ACCOUNTS / 2);
}

String batch(String first, String second) {
  UnaryOperator<String> check = key -> "{'key':'" + key + "-closed','absent':true}";
  UnaryOperator<String> put = key -> "{'op':'put','key':'" + key + "','value':'" + VALUE + "'}";
  return request("POST /v1/batch", "{'if':" + both(check, first, second) + ",'then':" + both(put, first, second) + "}");
}

/** etcd refuses two puts of the same key. */
String txn(String first, String second) {
  UnaryOperator<String> check = key -> "{'key':'" + base64(key + "-closed") + "','target':'VERSION','version':0}";
  UnaryOperator<String> put = key -> "{'requestPut':{'key':'" + base64(key) + "','value':'" + VALUE + "'}}";
  return request("POST /v3/kv/txn", "{'compare':" + both(check, first, second) + ",'success':" + both(put, first, second + "b") + "}");
}

String both(UnaryOperator<String> json, String first, String second) {
  return "[" + json.apply(first) + "," + json.apply(second) + "]";
}

String base64(String text) {
  return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
}

String request(String start, String body) {
  return start + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: " + body.length() + "\r\n\r\n" + body.replace('\'', '"');
}

/** The JDK's client would take more processor time than the servers. */
Clients.Work sending(String url, Supplier<String> requests) throws IOException {
  List<Socket> sockets = new ArrayList<>();
  List<BufferedReader> readers = new ArrayList<>();
  for (int i = 0; i < CLIENTS; i++) {
    sockets.add(new Socket(URI.create(url).getHost(), URI.create(url).getPort()));
    readers.add(new BufferedReader(new InputStreamReader(sockets.getLast().getInputStream(), StandardCharsets.ISO_8859_1)));
  }
  return client -> {
    sockets.get(client).getOutputStream().write(requests.get().getBytes(StandardCharsets.UTF_8));
    BufferedReader response = readers.get(client);
    String status = response.readLine();
    if (!status.contains(" 200 ")) {
      throw new IOException(url + " answered " + status);
    }
    long length = 0;
    for (String line = response.readLine(); !line.isEmpty(); line = response.readLine()) {
      length = line.startsWith("Content-Length: ") ? Long.parseLong(line.substring(line.indexOf(' ') + 1)) : length;
    }
    response.skip(length);
  };
}
