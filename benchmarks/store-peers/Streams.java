import module java.base;

/** Open streams of events, from Flotilla or from etcd's JSON gateway. */
final class Streams implements AutoCloseable {
  private final List<Socket> sockets = new ArrayList<>();

  void ofFlotilla(URI node, String query, Runnable onEvent) throws IOException {
    open(node, "GET /v1/watch?" + query, "", "event: progress", "event: change", onEvent);
  }

  void ofEtcd(URI node, String base64Key, Runnable onEvent) throws IOException {
    open(node, "POST /v3/watch", "{\"create_request\":{\"key\":\"" + base64Key + "\"}}", "\"created\"", "\"events\"", onEvent);
  }

  private void open(URI node, String request, String body, String readyMark, String eventMark, Runnable onEvent) throws IOException {
    Socket socket = new Socket(node.getHost(), node.getPort());
    sockets.add(socket);
    socket.getOutputStream().write("%s HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n\r\n%s".formatted(request, body.length(), body).getBytes());
    BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
    in.lines().filter(line -> line.contains(readyMark)).findFirst().orElseThrow();
    Thread.startVirtualThread(() -> {
      try {
        in.lines().filter(line -> line.contains(eventMark) || line.equals("0")).takeWhile(line -> !line.equals("0")).forEach(_ -> onEvent.run());
        System.err.println("the server has ended a stream, so this measurement is wrong");
      } catch (UncheckedIOException _) {
        // The socket was closed.
      }
    });
  }

  @Override
  public void close() throws IOException {
    for (Socket socket : sockets) {
      socket.setSoLinger(true, 0); // The server notices a reset at once.
      socket.close();
    }
  }
}
