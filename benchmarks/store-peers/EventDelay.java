final Semaphore arrived = new Semaphore(0);
volatile long lastNanos;

/** The time from sending a write until all watchers of its key have the event. The arguments are the leaders' URLs of Flotilla and etcd. */
void main(String[] arguments) throws Exception {
  URI flotilla = URI.create(arguments[0]);
  URI etcd = URI.create(arguments[1]);
  for (int watchers : List.of(1, 1000)) {
    try (Streams streams = new Streams()) {
      for (int i = 0; i < watchers; i++) {
        streams.ofFlotilla(flotilla, "key=key", this::onEvent);
        streams.ofEtcd(etcd, "a2V5", this::onEvent);
      }
      Pairs.compare("µs from a write to its event at the last of %d watchers, beside etcd".formatted(watchers), watchers == 1 ? 10 : 3,
          () -> medianMicros(watchers, "PUT", flotilla.resolve("/v1/kv/key"), "new"),
          () -> medianMicros(watchers, "POST", etcd.resolve("/v3/kv/put"), "{\"key\":\"a2V5\",\"value\":\"bmV3\"}"));
    }
  }
}

void onEvent() {
  lastNanos = System.nanoTime();
  arrived.release();
}

double medianMicros(int watchers, String method, URI uri, String body) throws Exception {
  List<Double> delays = new ArrayList<>();
  long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);
  for (long sentNanos = System.nanoTime(); sentNanos < endNanos; sentNanos = System.nanoTime()) {
    HttpURLConnection write = (HttpURLConnection) uri.toURL().openConnection();
    write.setRequestMethod(method);
    write.setDoOutput(true);
    write.getOutputStream().write(body.getBytes());
    try (InputStream response = write.getInputStream()) {
      response.readAllBytes();
    }
    arrived.acquire(watchers);
    delays.add((lastNanos - sentNanos) / 1e3);
  }
  return Pairs.median(delays.stream());
}
