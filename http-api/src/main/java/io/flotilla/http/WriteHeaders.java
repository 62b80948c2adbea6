package io.flotilla.http;

import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The headers of a write, above all its session. A field is {@code null} if its header is missing. */
public final class WriteHeaders {
  private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private final Caller caller;
  /** The name of a header with a condition. {@link Precondition} reads it. */
  private String condition;
  private String session;
  private String sequence;

  private WriteHeaders(Caller caller) {
    this.caller = caller;
  }

  public static WriteHeaders of(Call call) {
    WriteHeaders headers = new WriteHeaders(call.caller());
    Request request = call.request();
    if (request.header("Content-Range").isPresent()) { // RFC 9110 §14.5. Otherwise the part would replace the whole value.
      throw Problem.badRequest("header Content-Range: a part of a value cannot be written").refused();
    }
    if (request.header("If-Match").isPresent()) {
      headers.condition = "If-Match";
    } else if (request.header("If-None-Match").isPresent()) {
      headers.condition = "If-None-Match";
    }
    headers.session = call.singleHeader("Flotilla-Session").orElse(null);
    headers.sequence = call.singleHeader("Flotilla-Sequence").orElse(null);
    return headers;
  }

  /** The client's session and sequence number, if it uses a session. */
  public Optional<SessionStamp> stamp() {
    if (session == null && sequence == null) {
      return Optional.empty();
    }
    if (session == null || sequence == null) {
      throw Problem.badRequest("header %s: missing; Flotilla-Session and Flotilla-Sequence must be sent together"
          .formatted(session == null ? "Flotilla-Session" : "Flotilla-Sequence")).refused();
    }
    return Optional.of(new SessionStamp(sessionOf(caller, "header Flotilla-Session", session),
        Numbers.parse("header Flotilla-Sequence", sequence, 0, Long.MAX_VALUE)));
  }

  /** The same stamp from the fields {@code session} and {@code sequence}, which a line of a pipeline has instead. */
  public static Optional<SessionStamp> stampOf(JsonFields line, Caller caller) {
    if (line.has("session") != line.has("sequence")) {
      throw line.refused(line.has("session") ? "sequence" : "session", "missing; session and sequence must be sent together");
    }
    return line.optionalString("session")
        .map(text -> new SessionStamp(sessionOf(caller, line.pointer("session"), text), line.number("sequence")));
  }

  static UUID sessionOf(Caller caller, String place, String text) {
    if (!UUID_TEXT.matcher(text).matches()) {
      throw Problem.badRequest("%s: must be a UUID such as %s, not '%s'"
          .formatted(place, "123e4567-e89b-12d3-a456-426614174000", text)).refused();
    }
    return caller.sessionOf(UUID.fromString(text));
  }

  /** Refuses the headers of a session where they would have no effect. */
  public void checkUnstamped(String rule) {
    if (session != null || sequence != null) {
      throw Problem.badRequest("header Flotilla-%s: %s".formatted(session != null ? "Session" : "Sequence", rule)).refused();
    }
  }

  /** Checks the session's headers now, and returns a function that writes with them. */
  public Function<KvRequest.Write, CompletionStage<KvReply>> writer(KvClient client) {
    Optional<SessionStamp> stamp = stamp();
    return write -> stamp.isPresent() ? client.execute(write, stamp.get()) : client.execute(write);
  }

  /** Refuses conditions in the headers of a batch, because they would not belong to any single key. */
  public void checkUnconditional() {
    checkUnconditional("not allowed for a batch; put a condition into each operation instead");
  }

  public void checkUnconditional(String rule) {
    if (condition != null) {
      throw Problem.badRequest("header %s: %s".formatted(condition, rule)).refused();
    }
  }
}
