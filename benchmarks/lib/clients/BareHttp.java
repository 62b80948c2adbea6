import module java.base;

/** HTTP/1.1 on the caller's thread, which can send on many connections before it waits. A body's characters are its bytes. */
final class BareHttp {
  final String authority;
  private final InputStream in;
  private final OutputStream out;

  BareHttp(Socket socket) throws IOException {
    authority = socket.getInetAddress().getHostAddress() + ":" + socket.getPort();
    in = new BufferedInputStream(socket.getInputStream());
    out = socket.getOutputStream();
  }

  BareHttp send(String method, String target, Map<String, String> headers, String body) throws IOException {
    StringBuilder head = new StringBuilder(method + " " + target + " HTTP/1.1\r\nHost: " + authority + "\r\n");
    headers.forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
    out.write((head + "Content-Length: " + body.length() + "\r\n\r\n" + body).getBytes(StandardCharsets.ISO_8859_1));
    return this;
  }

  String response() throws IOException {
    return body(head());
  }

  /** Returns the body's length, or -1 if it has chunks. Throws unless the status is 200. */
  private int head() throws IOException {
    String status = line();
    int length = -1;
    for (String header = line(); !header.isEmpty(); header = line()) {
      if (header.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
        length = Integer.parseInt(header.split(":", 2)[1].strip());
      }
    }
    if (!status.startsWith("HTTP/1.1 200")) {
      throw new ProtocolException(status + ": " + body(length));
    }
    return length;
  }

  /** Empty at the body's end. */
  private String chunk() throws IOException {
    String chunk = body(Integer.parseInt(line(), 16));
    line();
    return chunk;
  }

  private String body(int length) throws IOException {
    if (length >= 0) {
      byte[] bytes = new byte[length];
      new DataInputStream(in).readFully(bytes);
      return new String(bytes, StandardCharsets.ISO_8859_1);
    }
    StringJoiner chunks = new StringJoiner("");
    for (String chunk = chunk(); !chunk.isEmpty(); chunk = chunk()) {
      chunks.add(chunk);
    }
    return chunks.toString();
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next; (next = in.read()) != '\n'; line.append((char) next)) {
      if (next < 0) {
        throw new EOFException(authority + " has closed the connection");
      }
    }
    return line.toString().strip();
  }
}
