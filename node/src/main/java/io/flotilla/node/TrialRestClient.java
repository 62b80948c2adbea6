package io.flotilla.node;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Uses the REST port as a browser and the thin client do. */
final class TrialRestClient extends TrialClient {
  private static final String LENGTH = "Content-Length: ";
  private static final int PIPELINED_REQUEST = 4;

  private final UUID session = UUID.randomUUID();

  TrialRestClient(Socket socket) throws IOException {
    super(socket);
  }

  @Override
  boolean request(long number) throws IOException {
    String key = keyOf(number);
    if (number == 0) {
      return send("GET /readyz", "", "") && send("GET /v1/cluster", "", "") && send("PUT /v1/kv/" + key, "", VALUE);
    }
    if (number % REQUESTS_PER_KEY == PIPELINED_REQUEST) {
      return send("POST /v1/pipeline", "Content-Type: application/jsonl\r\n", "{\"op\":\"put\",\"key\":\"" + key + "\",\"value\":\"" + VALUE
          + "\",\"session\":\"" + session + "\",\"sequence\":" + number + "}\n");
    }
    return isRead(number) ? send("GET /v1/kv/" + key, "", "") : send("PUT /v1/kv/" + key, "", VALUE);
  }

  /** Returns whether the status is 200. All these requests get answers with a length. */
  private boolean send(String request, String headers, String body) throws IOException {
    String text = request + " HTTP/1.1\r\nHost: 127.0.0.1\r\n" + headers + LENGTH + body.length() + "\r\n\r\n" + body;
    write(text.getBytes(StandardCharsets.US_ASCII));
    boolean isSuccess = nextLine().startsWith("HTTP/1.1 200");
    long bodyBytes = 0;
    for (String header = nextLine(); !header.isEmpty(); header = nextLine()) {
      bodyBytes = header.startsWith(LENGTH) ? Long.parseLong(header.substring(LENGTH.length())) : bodyBytes;
    }
    in.skipNBytes(bodyBytes);
    return isSuccess;
  }

  private String nextLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.readUnsignedByte(); next != '\n'; next = in.readUnsignedByte()) {
      line.append((char) next);
    }
    return line.toString().strip();
  }
}
