package io.flotilla.http;

import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Condition;
import io.flotilla.kv.SessionStamp;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.HttpHeader;

/** The conditions and session of a write, from its headers. A field is {@code null} if its header is missing. */
final class WriteHeaders {
  private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private final Caller caller;
  private String ifMatch;
  private String ifNoneMatch;
  private String session;
  private String sequence;

  private WriteHeaders(Caller caller) {
    this.caller = caller;
  }

  static WriteHeaders of(Call call) {
    WriteHeaders headers = new WriteHeaders(call.caller());
    for (HttpHeader header : call.request().getHeaders()) {
      switch (header.lowercaseName()) {
        case "if-match" -> headers.ifMatch = once(headers.ifMatch, header);
        case "if-none-match" -> headers.ifNoneMatch = once(headers.ifNoneMatch, header);
        case "flotilla-session" -> headers.session = once(headers.session, header);
        case "flotilla-sequence" -> headers.sequence = once(headers.sequence, header);
        default -> { }
      }
    }
    return headers;
  }

  private static String once(String before, HttpHeader header) {
    if (before != null) {
      throw Problem.badRequest("header %s: given more than once".formatted(header.name())).refused();
    }
    return header.value().strip();
  }

  /** The client's session and sequence number, if it uses a session. */
  Optional<SessionStamp> stamp() {
    if (session == null && sequence == null) {
      return Optional.empty();
    }
    if (session == null || sequence == null) {
      throw Problem.badRequest("header %s: missing; Flotilla-Session and Flotilla-Sequence must be sent together"
          .formatted(session == null ? "Flotilla-Session" : "Flotilla-Sequence")).refused();
    }
    if (!UUID_TEXT.matcher(session).matches()) {
      throw Problem.badRequest("header Flotilla-Session: must be a UUID such as %s, not '%s'"
          .formatted("123e4567-e89b-12d3-a456-426614174000", session)).refused();
    }
    return Optional.of(new SessionStamp(caller.sessionOf(UUID.fromString(session)),
        Numbers.parse("header Flotilla-Sequence", sequence, 0, Long.MAX_VALUE)));
  }

  /** Checks the session's headers now, and returns a function that writes with them. */
  Function<KvRequest.Write, CompletionStage<KvReply>> writer(KvClient client) {
    Optional<SessionStamp> stamp = stamp();
    return write -> stamp.isPresent() ? client.execute(write, stamp.get()) : client.execute(write);
  }

  /** The condition of the write. The request may have one of {@code ?version}, {@code If-Match} and {@code If-None-Match}. */
  Condition condition(OptionalLong version) {
    int conditions = (version.isPresent() ? 1 : 0) + (ifMatch == null ? 0 : 1) + (ifNoneMatch == null ? 0 : 1);
    if (conditions > 1) {
      throw Problem.badRequest(
          "conditions: %d are given, but at most one of the parameter version and the headers If-Match and If-None-Match is allowed"
              .formatted(conditions)).refused();
    }
    if (version.isPresent()) {
      return new Condition.VersionIs(version.getAsLong());
    }
    if (ifMatch != null) {
      return new Condition.RevisionIs(revision(ifMatch));
    }
    return ifNoneMatch == null ? Condition.ALWAYS : absent(ifNoneMatch);
  }

  /** Refuses conditions in the headers of a batch, because they would not belong to any single key. */
  void checkUnconditional() {
    if (ifMatch != null || ifNoneMatch != null) {
      throw Problem.badRequest("header %s: not allowed for a batch; put a condition into each operation instead"
          .formatted(ifMatch != null ? "If-Match" : "If-None-Match")).refused();
    }
  }

  private static long revision(String entityTag) {
    if (entityTag.length() < 3 || entityTag.charAt(0) != '"' || entityTag.charAt(entityTag.length() - 1) != '"') {
      throw Problem.badRequest("header If-Match: must be one ETag from an earlier response, a revision in double quotes, not %s"
          .formatted(entityTag)).refused();
    }
    return Numbers.parse("header If-Match", entityTag.substring(1, entityTag.length() - 1), 0, Long.MAX_VALUE);
  }

  private static Condition absent(String entityTag) {
    if (!entityTag.equals("*")) {
      throw Problem.badRequest("header If-None-Match: must be * (the key does not exist), not %s".formatted(entityTag)).refused();
    }
    return new Condition.Absent();
  }
}
