package io.flotilla.zookeeper.tree;

import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Jute;
import io.flotilla.zookeeper.wire.Opcode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.proto.ErrorResponse;
import org.apache.zookeeper.proto.MultiHeader;

/** Writes the headers between the results of a {@code multi} or {@code multiRead}, and finds the failed parts by them. */
public final class Multis {
  private static final int NONE = -1;
  private static final int STAT_BYTES = 68;

  /** {@code part} counts from 0. */
  public record Failure(int part, ErrorCode code) {}

  private Multis() {}

  static void writeSuccess(Jute.Writer out, Opcode opcode) {
    out.write(new MultiHeader(opcode.number(), false, ErrorCode.OK.number()));
  }

  static void writeError(Jute.Writer out, int code) {
    out.write(new MultiHeader(NONE, false, code)).write(new ErrorResponse(code));
  }

  static void writeEnd(Jute.Writer out) {
    out.write(new MultiHeader(NONE, true, NONE));
  }

  /** The first part with one of these errors, in an answer that this class has written. It copies no result. */
  public static Optional<Failure> firstFailure(byte[] answer, List<ErrorCode> codes) {
    ByteBuffer results = ByteBuffer.wrap(answer);
    for (int part = 0; ; part++) {
      int type = results.getInt();
      boolean isEnd = results.get() != 0;
      int error = results.getInt();
      if (type == Opcode.GET_DATA.number()) {
        skipField(results);
        skip(results, STAT_BYTES);
      } else if (type == Opcode.GET_CHILDREN.number()) {
        for (int names = results.getInt(); names > 0; names--) {
          skipField(results);
        }
      } else if (type != NONE || isEnd) {
        return Optional.empty(); // If one write has succeeded, all have.
      } else {
        for (ErrorCode code : codes) {
          if (error == code.number() || error == code.legacyNumber()) {
            return Optional.of(new Failure(part, code));
          }
        }
        skip(results, Integer.BYTES);
      }
    }
  }

  /** Null has the length -1. */
  private static void skipField(ByteBuffer results) {
    skip(results, Math.max(0, results.getInt()));
  }

  private static void skip(ByteBuffer results, int bytes) {
    results.position(results.position() + bytes);
  }
}
