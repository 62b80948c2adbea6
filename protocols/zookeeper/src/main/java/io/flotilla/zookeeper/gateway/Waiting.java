package io.flotilla.zookeeper.gateway;

import io.flotilla.zookeeper.tree.Run;
import io.flotilla.zookeeper.wire.Frames;
import io.flotilla.zookeeper.wire.Opcode;
import io.flotilla.zookeeper.wire.Request;
import io.flotilla.zookeeper.wire.RequestParser;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A request without an answer yet. It keeps only the client's bytes, because a decoded request can take ten times their memory.
 */
record Waiting(int xid, Run.Operation operation, Kind kind, boolean mayJoinWrites, boolean concernsWatches,
    long receivedNanos) {
  /** Only a mixed batch has requests of several kinds. */
  enum Kind {
    READ,
    WRITE,
    /** A write that a full group must accept. */
    DELETE,
    CLOSE,
    /** The gateway answers it between two request batches. */
    LOCAL,
    PING;

    boolean isWrite() {
      return this == WRITE || this == DELETE;
    }
  }

  /** The frame must have a whole header. */
  static Waiting parse(byte[] frame, long receivedNanos) {
    ByteBuffer header = ByteBuffer.wrap(frame);
    int xid = header.getInt();
    int opcode = header.getInt();
    byte[] body = Arrays.copyOfRange(frame, Frames.REQUEST_HEADER_BYTES, frame.length);
    Request request = RequestParser.parse(opcode, body);
    boolean mayJoinWrites = request instanceof Request.Write || request instanceof Request.SimpleRead;
    return new Waiting(xid, new Run.Operation(opcode, body), kindOf(request), mayJoinWrites, concernsWatches(request),
        receivedNanos);
  }

  Request decode() {
    return RequestParser.parse(operation.opcode(), operation.body());
  }

  /** Empty unless it is a well-formed {@code multi} or {@code multiRead}. */
  List<String> pathsOfParts() {
    Request request = decode();
    List<? extends Request> parts = request instanceof Request.Multi(var writes) ? writes
        : request instanceof Request.MultiRead(var reads) ? reads : List.of();
    return parts.stream().map(part -> ((Request.Part) part).path()).toList();
  }

  /** The request, if the gateway must look at the connection's watches for it. */
  Optional<Request.Read> aboutWatches() {
    return concernsWatches ? Optional.of((Request.Read) decode()) : Optional.empty();
  }

  private static boolean concernsWatches(Request request) {
    return request instanceof Request.FindWatches || request instanceof Request.SetWatches
        || (request instanceof Request.Read read && !read.watches().isEmpty());
  }

  private static Kind kindOf(Request request) {
    return switch (request) {
      case Request.Read _         -> Kind.READ;
      case Request.Write write    -> onlyDeletes(write) ? Kind.DELETE : Kind.WRITE;
      case Request.CloseSession _ -> Kind.CLOSE;
      case Request.Ping _         -> Kind.PING;
      case Request.Local _        -> Kind.LOCAL;
    };
  }

  private static boolean onlyDeletes(Request.Write write) {
    return write instanceof Request.Multi(var parts)
        ? parts.stream().allMatch(Waiting::onlyDeletes)
        : write instanceof Request.Delete || write instanceof Request.Check;
  }

  /** ZooKeeper's name for the opcode. */
  String title() {
    Optional<Opcode> opcode = Opcode.of(operation.opcode());
    return opcode.isPresent() ? opcode.get().title() : "unknown";
  }

  int frameBytes() {
    return Frames.REQUEST_HEADER_BYTES + operation.body().length;
  }
}
