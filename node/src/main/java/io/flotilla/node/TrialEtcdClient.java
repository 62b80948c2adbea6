package io.flotilla.node;

import io.flotilla.etcd.wire.KvMessages;
import io.flotilla.etcd.wire.Protobuf;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Sends etcd's Put and Range with gRPC. It knows just enough of HTTP/2 (RFC 9113) for one small call at a time. */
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

  TrialEtcdClient(Socket socket) throws IOException {
    super(socket);
    write(ascii(PREFACE));
    writeFrame(SETTINGS, 0, 0, new byte[0]);
    writeFrame(WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(Integer.BYTES).putInt(WINDOW_BYTES).array());
  }

  @Override
  boolean request(long number) throws IOException {
    int stream = (int) (2 * number + 1);
    byte[] key = ascii(keyOf(number));
    byte[] message = Protobuf.encode(isRead(number) ? rangeOf(key) : new KvMessages.PutRequest(key, ascii(VALUE), 0, false, false, false));
    writeFrame(HEADERS, END_HEADERS, stream, headersOf(isRead(number) ? "Range" : "Put"));
    writeFrame(DATA, END_STREAM, stream,
        ByteBuffer.allocate(1 + Integer.BYTES + message.length).put((byte) 0).putInt(message.length).put(message).array());
    return awaitAnswer();
  }

  private static KvMessages.RangeRequest rangeOf(byte[] key) {
    return new KvMessages.RangeRequest(key, new byte[0], 0, 0, KvMessages.SortOrder.NONE, KvMessages.SortTarget.KEY, false, false, false,
        0, 0, 0, 0);
  }

  /** A call that fails has no data. */
  private boolean awaitAnswer() throws IOException {
    boolean hasData = false;
    while (true) {
      int lengthAndType = in.readInt();
      int type = lengthAndType & 0xFF;
      int flags = in.readUnsignedByte();
      in.skipNBytes(Integer.BYTES + (lengthAndType >>> Byte.SIZE));
      hasData |= type == DATA;
      if (type == HEADERS && (flags & END_STREAM) != 0) {
        return hasData;
      }
    }
  }

  /** Each header is a literal without indexing (RFC 7541, section 6.2.2). */
  private static byte[] headersOf(String method) {
    List<String> namesAndValues = List.of(":method", "POST", ":scheme", "http", ":path", "/etcdserverpb.KV/" + method,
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
