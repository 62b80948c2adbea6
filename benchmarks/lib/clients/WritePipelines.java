import module java.base;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.*;

/** The three protocols of {@link SustainedWrites} and {@link Neighbours}. */
final class WritePipelines {
  private WritePipelines() {}

  static final class Etcd implements SustainedWrites.Pipeline {
    private final BareGrpc grpc;
    private final Queue<BareGrpc.Call> calls = new ArrayDeque<>();

    Etcd(Socket socket) throws IOException {
      grpc = new BareGrpc(socket);
    }

    @Override
    public void send(long key, byte[] value) throws IOException {
      calls.add(grpc.start("KV/Put", PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("load/" + key))
          .setValue(UnsafeByteOperations.unsafeWrap(value)).build()));
    }

    @Override
    public boolean await() throws IOException {
      try {
        calls.remove().next();
        return true;
      } catch (ProtocolException _) {
        return false;
      }
    }

    @Override
    public void sendRead() throws IOException {
      calls.add(grpc.start("KV/Range", RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("load/-"))
          .setRangeEnd(ByteString.copyFromUtf8("load/.")).build()));
    }
  }

  static final class Rest implements SustainedWrites.Pipeline {
    private final BareHttp http;

    Rest(Socket socket) throws IOException {
      http = new BareHttp(socket);
    }

    @Override
    public void send(long key, byte[] value) throws IOException {
      http.send("PUT", "/v1/kv/load/" + key, Map.of(), new String(value, StandardCharsets.ISO_8859_1));
    }

    @Override
    public void sendRead() throws IOException {
      http.send("GET", "/v1/kv?prefix=load/-&limit=1000", Map.of(), "");
    }

    @Override
    public boolean await() throws IOException {
      try {
        http.response();
        return true;
      } catch (ProtocolException _) {
        return false;
      }
    }
  }

  /** Both systems keep their znodes in the heap, so the keys share a fixed number of them. */
  static final class ZooKeeper implements SustainedWrites.Pipeline {
    private static final int ZNODES = 500;
    private static final int SESSION_MILLIS = 30_000;
    private static final int ANY_VERSION = -1;

    private final BareZooKeeper session;

    ZooKeeper(Socket socket, boolean createsZnodes) throws IOException {
      this(socket, createsZnodes, SESSION_MILLIS);
    }

    ZooKeeper(Socket socket, boolean createsZnodes, int sessionMillis) throws IOException {
      session = new BareZooKeeper(socket, sessionMillis);
      if (createsZnodes) {
        createZnodes();
      }
    }

    private void createZnodes() throws IOException {
      for (int key = -1; key < ZNODES; key++) {
        session.send(OpCode.create, new CreateRequest(pathOf(key), new byte[0], Ids.OPEN_ACL_UNSAFE, 0));
      }
      for (int key = -1; key < ZNODES; key++) {
        Code error = Code.get(session.readReply().getInt());
        if (error != Code.OK && error != Code.NODEEXISTS) {
          throw new IOException("cannot create %s: %s".formatted(pathOf(key), error));
        }
      }
    }

    private static String pathOf(long key) {
      return "/load" + key % ZNODES;
    }

    @Override
    public void send(long key, byte[] value) throws IOException {
      session.send(OpCode.setData, new SetDataRequest(pathOf(key), value, ANY_VERSION));
    }

    @Override
    public void sendRead() throws IOException {
      session.send(OpCode.getData, new GetDataRequest(pathOf(-1), false));
    }

    /** False if the session has ended. */
    boolean ping() throws IOException {
      return session.ping();
    }

    @Override
    public boolean await() throws IOException {
      return session.readReply().getInt() == 0;
    }

    /** Otherwise the session would expire during a later measurement. */
    @Override
    public void finish() throws IOException {
      session.close();
    }
  }
}
