package io.flotilla.bench;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Encodes operations as HTTP/1.1 requests of one store. Used by one thread. */
interface Dialect {
  /** Enough space for the output of {@link #writeHead}. */
  default int maxHeadBytes() {
    return 1024;
  }

  /** Writes the request up to the point where {@link #body} continues it. */
  void writeHead(Operation operation, ByteBuffer target);

  /** The rest of the request, at position 0. The buffer is shared, so callers must duplicate it before use. */
  ByteBuffer body(Operation operation);

  /** The size of each connection's buffer. Response heads and lines must fit into it. Bodies need not. */
  default int readBufferBytes() {
    return 8 << 10;
  }

  ByteBuffer NO_BODY = ByteBuffer.allocateDirect(0);

  static ByteBuffer direct(byte[] bytes) {
    return ByteBuffer.allocateDirect(bytes.length).put(bytes).flip();
  }

  /** Flotilla's API: keys in the path, raw values. */
  final class Flotilla implements Dialect {
    private final byte[] get;
    private final byte[] put;
    private final byte[] getTail;
    private final byte[] putTail;
    private final ByteBuffer[] bodies;

    Flotilla(Namespace namespace, Values values, int valueSizeBytes) {
      get = ascii("GET " + namespace.path());
      put = ascii("PUT " + namespace.path());
      String common = commonHeaders();
      getTail = ascii(common + "\r\n");
      putTail = ascii(common + "Content-Type: application/octet-stream\r\nContent-Length: %d\r\n\r\n".formatted(valueSizeBytes));
      bodies = new ByteBuffer[values.count()];
      for (int i = 0; i < bodies.length; i++) {
        bodies[i] = direct(values.get(i));
      }
    }

    @Override
    public void writeHead(Operation operation, ByteBuffer target) {
      boolean read = operation.kind() == Operation.Kind.READ;
      target.put(read ? get : put).put(Keys.name(operation.key())).put(read ? getTail : putTail);
    }

    @Override
    public ByteBuffer body(Operation operation) {
      return operation.kind() == Operation.Kind.READ ? NO_BODY : bodies[operation.value() % bodies.length];
    }
  }

  /** Flotilla's API, where each write adds 1 to a counter. */
  final class Counters implements Dialect {
    private static final byte[] GET = ascii("GET /v1/kv/");
    private static final byte[] POST = ascii("POST /v1/kv/");

    private final byte[] getTail = ascii(commonHeaders() + "\r\n");
    private final byte[] addTail = ascii("/add?by=1" + commonHeaders() + "Content-Length: 0\r\n\r\n");

    @Override
    public void writeHead(Operation operation, ByteBuffer target) {
      boolean read = operation.kind() == Operation.Kind.READ;
      target.put(read ? GET : POST).put(Keys.counter(operation.key())).put(read ? getTail : addTail);
    }

    @Override
    public ByteBuffer body(Operation operation) {
      return NO_BODY;
    }
  }

  /** The API of etcd's JSON gateway: keys and values in Base64. Its reads are linearizable by default, like Flotilla's. */
  final class Etcd implements Dialect {
    private static final byte[] RANGE = head("/v3/kv/range", "{\"key\":\"\"}".length());
    private final byte[] put;
    private final ByteBuffer[] tails;
    private static final ByteBuffer RANGE_TAIL = direct(ascii("\"}"));

    Etcd(Values values) {
      tails = new ByteBuffer[values.count()];
      for (int i = 0; i < tails.length; i++) {
        tails[i] = direct(ascii("\",\"value\":\"" + Base64.getEncoder().encodeToString(values.get(i)) + "\"}"));
      }
      put = head("/v3/kv/put", "{\"key\":\"".length() + tails[0].remaining());
    }

    private static byte[] head(String path, int bytesWithoutKey) {
      int encodedKeyBytes = Base64.getEncoder().encode(new byte[Keys.LENGTH]).length;
      return ascii("POST %s HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n{\"key\":\""
          .formatted(path, bytesWithoutKey + encodedKeyBytes));
    }

    @Override
    public void writeHead(Operation operation, ByteBuffer target) {
      boolean read = operation.kind() == Operation.Kind.READ;
      target.put(read ? RANGE : put).put(Base64.getEncoder().encode(Keys.name(operation.key())));
    }

    @Override
    public ByteBuffer body(Operation operation) {
      return operation.kind() == Operation.Kind.READ ? RANGE_TAIL : tails[operation.value() % tails.length];
    }
  }

  /** The end of the request line, and the headers of each request to Flotilla. */
  private static String commonHeaders() {
    return " HTTP/1.1\r\nHost: localhost\r\n" + Cluster.AUTHORIZATION.map(value -> "Authorization: " + value + "\r\n").orElse("");
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
