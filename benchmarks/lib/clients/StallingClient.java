import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.flotilla.signer.RequestSigner;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;

/** One connection of {@link FullPorts}. */
interface StallingClient {
  int LARGE_BYTES = 1_000_000;
  /** So many large values exceed the kernel's buffers. */
  int LARGE_READS = 6;

  /** Stores what the clients will read. */
  void prepare() throws IOException;

  /** Sends a small request, and throws unless it succeeds. */
  void ask() throws IOException;

  /** Fills the connection's own buffers, and reads nothing. It may block until the socket is closed. */
  void stall() throws IOException;

  /** The same with large messages, which fill the port's budgets. */
  void stallWithLarge() throws IOException;

  private static void stopInsideUpload(Socket socket, String authority, String path, Map<String, String> headers, int bytes)
      throws IOException {
    StringBuilder head = new StringBuilder("PUT %s HTTP/1.1\r\nHost: %s\r\nContent-Length: %d\r\n".formatted(path, authority, bytes));
    headers.forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
    socket.getOutputStream().write((head + "\r\n" + "x".repeat(LARGE_BYTES - 1)).getBytes(StandardCharsets.US_ASCII));
  }

  record Rest(Socket socket, BareHttp http) implements StallingClient {
    @Override
    public void prepare() throws IOException {
      http.send("PUT", "/v1/kv/small", Map.of(), "x").response();
      http.send("PUT", "/v1/kv/allowance", Map.of(), "x".repeat(15_000)).response();
    }

    @Override
    public void ask() throws IOException {
      http.send("GET", "/v1/kv/small", Map.of(), "").response();
    }

    @Override
    public void stall() throws IOException {
      String request = "GET /v1/kv/allowance HTTP/1.1\r\nHost: localhost\r\n\r\n";
      socket.getOutputStream().write(request.repeat(1000).getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public void stallWithLarge() throws IOException {
      stopInsideUpload(socket, http.authority, "/v1/kv/upload", Map.of(), LARGE_BYTES);
    }
  }

  record S3(Socket socket, BareHttp http, RequestSigner signer) implements StallingClient {
    @Override
    public void prepare() throws IOException {
      send("PUT", "/full", "").response();
      send("PUT", "/full/small", "x").response();
      send("PUT", "/full/large", "x".repeat(LARGE_READS * LARGE_BYTES)).response();
    }

    @Override
    public void ask() throws IOException {
      send("GET", "/full/small", "").response();
    }

    @Override
    public void stall() throws IOException {
      send("GET", "/full/large", "");
      socket.getOutputStream().write(new byte[LARGE_BYTES / 2]);
    }

    @Override
    public void stallWithLarge() throws IOException {
      stopInsideUpload(socket, http.authority, "/full/upload", sign("PUT", "/full/upload"), 2 * LARGE_BYTES);
    }

    private BareHttp send(String method, String path, String body) throws IOException {
      return http.send(method, path, sign(method, path), body);
    }

    private Map<String, String> sign(String method, String path) {
      return signer.sign(method, http.authority, path, Map.of(), RequestSigner.UNSIGNED_PAYLOAD, Instant.now());
    }
  }

  record Etcd(BareGrpc grpc) implements StallingClient {
    private static final ByteString KEY = ByteString.copyFromUtf8("large");

    @Override
    public void prepare() throws IOException {
      put().next();
    }

    @Override
    public void ask() throws IOException {
      grpc.start("KV/Range", RangeRequest.newBuilder().setKey(KEY).setCountOnly(true).build()).next();
    }

    /** The request stops at the end of its stream's window. */
    @Override
    public void stall() throws IOException {
      put();
    }

    @Override
    public void stallWithLarge() throws IOException {
      for (int read = 0; read < LARGE_READS; read++) {
        grpc.start("KV/Range", RangeRequest.newBuilder().setKey(KEY).build());
      }
    }

    private BareGrpc.Call put() throws IOException {
      return grpc.start("KV/Put", PutRequest.newBuilder().setKey(KEY).setValue(ByteString.copyFrom(new byte[LARGE_BYTES])).build());
    }
  }

  record ZooKeeper(Socket socket) implements StallingClient {
    private static final int EXISTS = 3, GET_DATA = 4, SET_DATA = 5;
    private static final int ERROR_OFFSET = 12;

    ZooKeeper openSession() throws IOException {
      send(ByteBuffer.allocate(45).putInt(0).putLong(0).putInt(Integer.MAX_VALUE).putLong(0).putInt(16));
      receive();
      return this;
    }

    @Override
    public void prepare() throws IOException {
      call(forRoot(SET_DATA, LARGE_BYTES + 8).putInt(LARGE_BYTES).put(new byte[LARGE_BYTES]).putInt(-1));
    }

    /** It also sets a watch. */
    @Override
    public void ask() throws IOException {
      call(forRoot(EXISTS, 1).put((byte) 1));
    }

    @Override
    public void stall() throws IOException {
      socket.getOutputStream().write(ByteBuffer.allocate(2000).putInt(2000).array());
    }

    @Override
    public void stallWithLarge() throws IOException {
      for (int read = 0; read < LARGE_READS; read++) {
        send(forRoot(GET_DATA, 1));
      }
    }

    private static ByteBuffer forRoot(int operation, int moreBytes) {
      return ByteBuffer.allocate(13 + moreBytes).putInt(1).putInt(operation).putInt(1).put((byte) '/');
    }

    private void call(ByteBuffer request) throws IOException {
      send(request);
      int error = receive().getInt(ERROR_OFFSET);
      if (error != 0) {
        throw new IOException("ZooKeeper's error " + error);
      }
    }

    private void send(ByteBuffer frame) throws IOException {
      socket.getOutputStream().write(ByteBuffer.allocate(4 + frame.capacity()).putInt(frame.capacity()).put(frame.array()).array());
    }

    private ByteBuffer receive() throws IOException {
      DataInputStream in = new DataInputStream(socket.getInputStream());
      return ByteBuffer.wrap(in.readNBytes(in.readInt()));
    }
  }
}
