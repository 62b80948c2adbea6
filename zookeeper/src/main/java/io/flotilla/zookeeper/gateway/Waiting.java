package io.flotilla.zookeeper.gateway;

import io.flotilla.zookeeper.tree.Run;
import io.flotilla.zookeeper.wire.Frames;
import io.flotilla.zookeeper.wire.Request;
import io.flotilla.zookeeper.wire.RequestParser;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A request without an answer yet. */
record Waiting(int xid, Run.Operation operation, Request request, long receivedNanos) {
  /** Only requests of one kind share a run. */
  enum Kind {
    READ,
    WRITE,
    /** A write that a full group must accept. */
    DELETE,
    CLOSE,
    /** The gateway answers it between two runs. */
    LOCAL
  }

  /** The frame must have a whole header. */
  static Waiting parse(byte[] frame, long receivedNanos) {
    ByteBuffer header = ByteBuffer.wrap(frame);
    int xid = header.getInt();
    int opcode = header.getInt();
    byte[] body = Arrays.copyOfRange(frame, Frames.REQUEST_HEADER_BYTES, frame.length);
    return new Waiting(xid, new Run.Operation(opcode, body), RequestParser.parse(opcode, body), receivedNanos);
  }

  Kind kind() {
    return switch (request) {
      case Request.Read _         -> Kind.READ;
      case Request.Write write    -> onlyDeletes(write) ? Kind.DELETE : Kind.WRITE;
      case Request.CloseSession _ -> Kind.CLOSE;
      case Request.Local _        -> Kind.LOCAL;
    };
  }

  private static boolean onlyDeletes(Request.Write write) {
    return write instanceof Request.Multi(var parts)
        ? parts.stream().allMatch(Waiting::onlyDeletes)
        : write instanceof Request.Delete || write instanceof Request.Check;
  }

  int frameBytes() {
    return Frames.REQUEST_HEADER_BYTES + operation.body().length;
  }
}
