import module java.base;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;

/** gRPC on the caller's thread. jetcd's threads and copies would hide the difference between two servers. */
final class BareGrpc {
  // The types, flags and settings of RFC 9113.
  private static final int DATA = 0, HEADERS = 1, RST_STREAM = 3, SETTINGS = 4, PING = 6, GOAWAY = 7, WINDOW_UPDATE = 8;
  private static final int END_STREAM = 1, ACK = 1, END_HEADERS = 4;
  private static final short INITIAL_WINDOW_SIZE = 4;
  private static final int DEFAULT_WINDOW = 65_535, FRAME_BYTES = 16_384, CANCEL = 8;
  private static final int RECEIVE_WINDOW = 1 << 30;
  private static final int PREFIX_BYTES = 5;

  private final DataInputStream in;
  private final DataOutputStream out;
  private final Map<Integer, Call> calls = new LinkedHashMap<>();
  private final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder(false);
  private int nextId = 1;
  private int sendWindow = DEFAULT_WINDOW;
  private int initialCallWindow = DEFAULT_WINDOW;
  private int receivedBytes;

  final class Call {
    private final int id = nextId;
    private final Queue<byte[]> messages = new ArrayDeque<>();
    private final ByteBuffer prefix = ByteBuffer.allocate(PREFIX_BYTES);
    private final boolean isUnary;
    private ByteBuffer request = ByteBuffer.allocate(0);
    private ByteBuffer receiving = prefix;
    private boolean hasPrefix;
    private int windowChange;
    private Optional<String> error = Optional.empty();

    private Call(boolean isUnary) {
      this.isUnary = isUnary;
    }

    /** A unary call has only one. What the windows hold back is sent during {@link #next}. */
    void send(List<? extends MessageLite> requests) throws IOException {
      ByteBuffer unsent = request;
      request = ByteBuffer.allocate(unsent.remaining() + requests.stream().mapToInt(each -> PREFIX_BYTES + each.getSerializedSize()).sum())
          .put(unsent);
      for (MessageLite each : requests) {
        request.put((byte) 0).putInt(each.getSerializedSize()).put(each.toByteArray());
      }
      request.flip();
      sendWithinWindow();
      out.flush();
    }

    /** Waits for the next message, and for the end of a unary call. */
    CodedInputStream next() throws IOException {
      while (calls.containsKey(id) && (isUnary || messages.isEmpty())) {
        readFrame();
      }
      if (error.isPresent() || messages.isEmpty()) {
        throw new ProtocolException(error.orElse("the server has ended a call without an answer"));
      }
      CodedInputStream message = UnsafeByteOperations.unsafeWrap(messages.remove()).newCodedInput();
      message.enableAliasing(true);
      return message;
    }

    void cancel() throws IOException {
      calls.remove(id);
      writeFrame(RST_STREAM, 0, id, bytesOf(CANCEL));
      out.flush();
    }

    private void sendWithinWindow() throws IOException {
      while (request.hasRemaining() && window() > 0) {
        byte[] part = new byte[Math.min(Math.min(FRAME_BYTES, request.remaining()), window())];
        request.get(part);
        sendWindow -= part.length;
        windowChange -= part.length;
        writeFrame(DATA, isUnary && !request.hasRemaining() ? END_STREAM : 0, id, part);
      }
    }

    private int window() {
      return Math.min(sendWindow, initialCallWindow + windowChange);
    }

    private void receive(int length) throws IOException {
      for (int count; length > 0; length -= count) {
        count = Math.min(length, receiving.remaining());
        in.readFully(receiving.array(), receiving.arrayOffset() + receiving.position(), count);
        receiving.position(receiving.position() + count);
        if (!hasPrefix && !prefix.hasRemaining()) {
          hasPrefix = true;
          receiving = ByteBuffer.allocate(prefix.getInt(1));
        }
        if (!receiving.hasRemaining()) {
          messages.add(receiving.array());
          receiving = prefix.clear();
          hasPrefix = false;
        }
      }
    }
  }

  BareGrpc(Socket socket) throws IOException {
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 1 << 17));
    out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), 1 << 17));
    out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
    writeFrame(SETTINGS, 0, 0, ByteBuffer.allocate(6).putShort(INITIAL_WINDOW_SIZE).putInt(RECEIVE_WINDOW).array());
    writeFrame(WINDOW_UPDATE, 0, 0, bytesOf(RECEIVE_WINDOW));
  }

  /** Calls a method of etcd, such as {@code KV/Put}. */
  Call start(String method, MessageLite request) throws IOException {
    Call call = open(method);
    call.send(List.of(request));
    return call;
  }

  /** The same for a stream, which has no request yet. */
  Call open(String method) throws IOException {
    Call call = new Call(!method.equals("Watch/Watch") && !method.equals("Lease/LeaseKeepAlive"));
    nextId += 2;
    calls.put(call.id, call);
    String headers = header(":method", "POST") + header(":scheme", "http") + header(":path", "/etcdserverpb." + method)
        + header(":authority", "etcd") + header("content-type", "application/grpc") + header("te", "trailers");
    writeFrame(HEADERS, END_HEADERS, call.id, headers.getBytes(StandardCharsets.US_ASCII));
    return call;
  }

  private void readFrame() throws IOException {
    int lengthAndType = in.readInt();
    int length = lengthAndType >>> 8;
    int type = lengthAndType & 0xff;
    int flags = in.readByte();
    int id = in.readInt();
    if (type == DATA) {
      onData(calls.get(id), length);
    } else {
      onControl(type, flags, id, in.readNBytes(length));
    }
    out.flush();
  }

  private void onData(Call call, int length) throws IOException {
    if (call == null) {
      in.skipNBytes(length);
    } else {
      call.receive(length);
    }
    receivedBytes += length;
    if (receivedBytes > RECEIVE_WINDOW / 2) {
      writeFrame(WINDOW_UPDATE, 0, 0, bytesOf(receivedBytes));
      receivedBytes = 0;
    }
  }

  private void onControl(int type, int flags, int id, byte[] bytes) throws IOException {
    ByteBuffer payload = ByteBuffer.wrap(bytes);
    if (type == HEADERS) {
      onHeaders(flags, id, payload);
    } else if (type == RST_STREAM) {
      calls.remove(id);
    } else if (type == WINDOW_UPDATE && id == 0) {
      sendWindow += payload.getInt();
    } else if (type == WINDOW_UPDATE && calls.containsKey(id)) {
      calls.get(id).windowChange += payload.getInt();
    } else if (type == PING) {
      writeFrame(PING, ACK, 0, bytes);
    } else if (type == SETTINGS && flags != ACK) {
      onSettings(payload);
    } else if (type == GOAWAY) {
      throw new IOException("the server has closed the connection with the error " + payload.getInt(4));
    }
    if (type == WINDOW_UPDATE || type == SETTINGS) {
      for (Call call : calls.values()) {
        call.sendWithinWindow();
      }
    }
  }

  private void onHeaders(int flags, int id, ByteBuffer block) throws IOException {
    try {
      Http2Headers headers = decoder.decodeHeaders(id, Unpooled.wrappedBuffer(block));
      Call ended = (flags & END_STREAM) == 0 ? null : calls.remove(id);
      if (ended != null && headers.getInt("grpc-status", -1) != 0) {
        ended.error = Optional.of("gRPC status %s: %s".formatted(headers.get("grpc-status"), headers.get("grpc-message")));
      }
    } catch (Http2Exception e) {
      throw new IOException(e);
    }
  }

  private void onSettings(ByteBuffer settings) throws IOException {
    while (settings.hasRemaining()) {
      short setting = settings.getShort();
      int value = settings.getInt();
      if (setting == INITIAL_WINDOW_SIZE) {
        initialCallWindow = value;
      }
    }
    writeFrame(SETTINGS, ACK, 0, new byte[0]);
  }

  private void writeFrame(int type, int flags, int id, byte[] payload) throws IOException {
    out.writeInt(payload.length << 8 | type);
    out.writeByte(flags);
    out.writeInt(id);
    out.write(payload);
  }

  /** A literal without indexing (RFC 7541 §6.2.2). */
  private static String header(String name, String value) {
    return "\0" + (char) name.length() + name + (char) value.length() + value;
  }

  private static byte[] bytesOf(int number) {
    return ByteBuffer.allocate(4).putInt(number).array();
  }
}
