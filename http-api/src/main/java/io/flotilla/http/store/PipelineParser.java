package io.flotilla.http.store;

import io.flotilla.http.Caller;
import io.flotilla.http.Json;
import io.flotilla.http.JsonFields;
import io.flotilla.http.Problem;
import io.flotilla.http.RefusedException;
import io.flotilla.http.WriteHeaders;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import io.flotilla.text.FileKind;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Parses the body of {@code POST /v1/pipeline}. Error messages count all lines from 1, as an editor does. */
final class PipelineParser {
  static final int MAX_LINES = 256;

  private static final List<String> FIELDS_OF_READ = List.of("consistency");
  private static final List<String> FIELDS_OF_WRITE = List.of("session", "sequence");
  private static final byte[] BYTE_ORDER_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

  /** A line that is not blank. */
  sealed interface Line {
    int sizeBytes();
  }

  /** Only a write has a stamp. */
  record Accepted(KvRequest.Operation operation, Optional<SessionStamp> stamp, int sizeBytes) implements Line {}

  record Refused(Problem problem, int sizeBytes) implements Line {}

  private PipelineParser() {}

  /** Throws a {@link RefusedException} only if the whole body is refused. */
  static List<Line> parse(byte[] body, long maxValueBytes, Caller caller) {
    byte[] text = asUtf8(body);
    List<Line> lines = new ArrayList<>();
    for (int start = 0, number = 1; start < text.length; number++) {
      int end = endOfLine(text, start);
      if (!isBlank(text, start, end)) {
        if (lines.size() == MAX_LINES) {
          throw Problem.badRequest("line %d: a pipeline must have at most %d operations".formatted(number, MAX_LINES))
              .refused();
        }
        lines.add(line("line " + number, Arrays.copyOfRange(text, start, end), maxValueBytes, caller));
      }
      start = end + (end + 1 < text.length && text[end] == '\r' && text[end + 1] == '\n' ? 2 : 1);
    }
    if (lines.isEmpty()) {
      throw Problem.badRequest("body: empty, must have 1 to %d lines with one operation each".formatted(MAX_LINES))
          .refused();
    }
    return lines;
  }

  /** Windows PowerShell saves text as UTF-16, with a byte order mark. */
  private static byte[] asUtf8(byte[] body) {
    boolean isOtherText = body.length > 0 && body[0] != '{';
    if (!isOtherText || !(FileKind.of(body) instanceof FileKind.Text(var charset, int markBytes))
        || charset.equals(StandardCharsets.UTF_8)) {
      return body;
    }
    try {
      return charset.newDecoder().decode(ByteBuffer.wrap(body, markBytes, body.length - markBytes)).toString()
          .getBytes(StandardCharsets.UTF_8);
    } catch (CharacterCodingException _) {
      throw Problem.badRequest("body: the text in %s is truncated or damaged".formatted(charset)).refused();
    }
  }

  private static int endOfLine(byte[] text, int start) {
    int end = start;
    while (end < text.length && text[end] != '\n' && text[end] != '\r') {
      end++;
    }
    return end;
  }

  /** Any line may begin with a byte order mark, because users join files. The JSON parser skips it. */
  private static boolean isBlank(byte[] text, int start, int end) {
    int afterMark = Math.min(end, start + BYTE_ORDER_MARK.length);
    int next = Arrays.equals(text, start, afterMark, BYTE_ORDER_MARK, 0, BYTE_ORDER_MARK.length) ? afterMark : start;
    while (next < end && (text[next] == ' ' || text[next] == '\t')) {
      next++;
    }
    return next == end;
  }

  private static Line line(String place, byte[] text, long maxValueBytes, Caller caller) {
    try {
      JsonFields fields = JsonFields.ofLine(place, Json.parseLine(place, text));
      boolean isRead = fields.string("op").equals("get");
      KvRequest.Operation operation =
          BatchParser.operation(fields, isRead ? FIELDS_OF_READ : FIELDS_OF_WRITE, maxValueBytes, caller);
      Accepted accepted = new Accepted(operation, WriteHeaders.stampOf(fields, caller), text.length);
      StoreAccess.checkOperation(caller, place, operation);
      return accepted;
    } catch (RefusedException refused) {
      return new Refused(refused.problem(), text.length);
    }
  }
}
