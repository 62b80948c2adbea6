package io.flotilla.node;

import io.flotilla.etcd.wire.KvMessages.Compare;
import io.flotilla.etcd.wire.KvMessages.CompareResult;
import io.flotilla.etcd.wire.KvMessages.CompareTarget;
import io.flotilla.etcd.wire.KvMessages.PutRequest;
import io.flotilla.etcd.wire.KvMessages.RangeRequest;
import io.flotilla.etcd.wire.KvMessages.RequestOp;
import io.flotilla.etcd.wire.KvMessages.SortOrder;
import io.flotilla.etcd.wire.KvMessages.SortTarget;
import io.flotilla.etcd.wire.KvMessages.TxnRequest;
import io.flotilla.etcd.wire.Protobuf;
import io.flotilla.etcd.wire.WatchMessages.WatchCreateRequest;
import io.flotilla.etcd.wire.WatchMessages.WatchRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Sends etcd's Put, Txn and Range with gRPC, and watches all keys, as Kubernetes does. It knows just enough of HTTP/2 (RFC 9113) for
 * small messages.
 */
final class TrialEtcdClient extends TrialClient {
  private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
  private static final int FRAME_HEADER_BYTES = 9;
  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int SETTINGS = 4;
  private static final int WINDOW_UPDATE = 8;
  private static final int END_STREAM = 1;
  private static final int END_HEADERS = 4;
  /** More than all answers of a trial run. */
  private static final int WINDOW_BYTES = 1 << 30;
  private static final short INITIAL_WINDOW_SIZE = 4;
  private static final int WATCH_STREAM = 1;
  private static final byte[] NONE = {};

  TrialEtcdClient(Socket socket) throws IOException {
    super(socket);
    write(ascii(PREFACE));
    writeFrame(SETTINGS, 0, 0, ByteBuffer.allocate(Short.BYTES + Integer.BYTES).putShort(INITIAL_WINDOW_SIZE).putInt(WINDOW_BYTES).array());
    writeFrame(WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(Integer.BYTES).putInt(WINDOW_BYTES).array());
    WatchCreateRequest watch = new WatchCreateRequest(ascii("a"), ascii("z"), 0, false, List.of(), true, 0, false);
    send(WATCH_STREAM, "Watch/Watch", new WatchRequest(Optional.of(watch), Optional.empty(), Optional.empty()));
  }

  @Override
  boolean request(long number) throws IOException {
    int stream = (int) (WATCH_STREAM + 2 * (number + 1));
    byte[] key = ascii(keyOf(number));
    PutRequest put = new PutRequest(key, ascii(VALUE), 0, false, false, false);
    if (isRead(number)) {
      send(stream, "KV/Range", new RangeRequest(key, NONE, 0, 0, SortOrder.NONE, SortTarget.KEY, false, false, false, 0, 0, 0, 0));
    } else if (number % 2 == 0) {
      send(stream, "KV/Put", put);
    } else {
      Compare exists = new Compare(CompareResult.GREATER, CompareTarget.MOD, key, 0, 0, 0, NONE, 0, NONE);
      send(stream, "KV/Txn", new TxnRequest(List.of(exists), List.of(RequestOp.of(put)), List.of()));
    }
    return awaitAnswer(stream);
  }

  private void send(int stream, String method, Record request) throws IOException {
    byte[] message = Protobuf.encode(request);
    writeFrame(HEADERS, END_HEADERS, stream, headersOf(method));
    writeFrame(DATA, stream == WATCH_STREAM ? 0 : END_STREAM, stream,
        ByteBuffer.allocate(1 + Integer.BYTES + message.length).put((byte) 0).putInt(message.length).put(message).array());
  }

  /** A call that fails has no data. */
  private boolean awaitAnswer(int stream) throws IOException {
    boolean hasData = false;
    while (true) {
      int lengthAndType = in.readInt();
      int type = lengthAndType & 0xFF;
      int flags = in.readUnsignedByte();
      boolean isOfCall = in.readInt() == stream;
      in.skipNBytes(lengthAndType >>> Byte.SIZE);
      hasData |= isOfCall && type == DATA;
      if (isOfCall && type == HEADERS && (flags & END_STREAM) != 0) {
        return hasData;
      }
    }
  }

  /** Each header is a literal without indexing (RFC 7541, section 6.2.2). */
  private static byte[] headersOf(String method) {
    List<String> namesAndValues = List.of(":method", "POST", ":scheme", "http", ":path", "/etcdserverpb." + method,
        ":authority", "127.0.0.1", "content-type", "application/grpc", "te", "trailers");
    ByteArrayOutputStream block = new ByteArrayOutputStream();
    for (int i = 0; i < namesAndValues.size(); i++) {
      if (i % 2 == 0) {
        block.write(0);
      }
      block.write(namesAndValues.get(i).length());
      block.writeBytes(ascii(namesAndValues.get(i)));
    }
    return block.toByteArray();
  }

  private void writeFrame(int type, int flags, int stream, byte[] payload) throws IOException {
    write(ByteBuffer.allocate(FRAME_HEADER_BYTES + payload.length).putInt((payload.length << Byte.SIZE) | type).put((byte) flags)
        .putInt(stream).put(payload).array());
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
