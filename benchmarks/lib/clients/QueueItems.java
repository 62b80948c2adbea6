import module java.base;

/**
 * Uses a prefix of REST's keys as a queue. Arguments: {@code pass} or {@code poll}, the port, and a count. The first puts so many
 * items, and then deletes each of them. The second asks for the first item so many times.
 */
final class QueueItems {
  private static final int BATCH = 1000;
  private static final Map<String, String> JSON = Map.of("Content-Type", "application/json");

  static void main(String[] args) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(args[1]))) {
      socket.setTcpNoDelay(true);
      BareHttp http = new BareHttp(socket);
      int count = Integer.parseInt(args[2]);
      if (args[0].equals("poll")) {
        poll(http, count);
      } else {
        long first = System.currentTimeMillis() * 1_000_000;
        changeAll(http, "{\"op\":\"put\",\"key\":\"q/%d\",\"value\":\"aXRlbQ==\"}", first, count);
        changeAll(http, "{\"op\":\"delete\",\"key\":\"q/%d\"}", first, count);
      }
    }
  }

  private static void changeAll(BareHttp http, String operation, long first, int count) throws IOException {
    for (long from = first; from < first + count; from += BATCH) {
      String batch = LongStream.range(from, Math.min(from + BATCH, first + count))
          .mapToObj(number -> String.format(Locale.ROOT, operation, number)).collect(Collectors.joining(",", "{\"ops\":[", "]}"));
      http.send("POST", "/v1/batch", JSON, batch).response();
    }
  }

  private static void poll(BareHttp http, int count) throws IOException {
    for (int i = 0; i < count; i++) {
      String page = http.send("GET", "/v1/kv?prefix=q/&limit=1", Map.of(), "").response();
      if (page.contains("\"key\"")) {
        throw new IOException("the queue has an item: " + page);
      }
    }
  }
}
