package io.flotilla.http;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import io.flotilla.http.Problem.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Builds responses with JSON and with problems. Each family of typed replies has a class that maps it to these. */
public final class Answers {
  public static final String OCTET_STREAM = "application/octet-stream";

  /** The body of RFC 9457. {@code members} follow the other fields, at the same level. */
  private record ProblemJson(String type, String title, int status, String detail, String outcome, @JsonAnyGetter Map<String, Object> members) {}

  private Answers() {}

  public static Response problem(Problem problem) {
    Kind kind = problem.kind();
    List<Response.Header> headers = new ArrayList<>(2);
    problem.retryAfterSeconds().ifPresent(seconds -> headers.add(new Response.Header("Retry-After", Long.toString(seconds))));
    if (!problem.allow().isEmpty()) {
      headers.add(new Response.Header("Allow", problem.allow()));
    }
    kind.challenge().ifPresent(challenge -> headers.add(new Response.Header("WWW-Authenticate", challenge)));
    byte[] body = Json.write(new ProblemJson(kind.type, kind.title, kind.status, problem.detail(), problem.outcome().text, problem.members()));
    return new Response(kind.status, headers, Content.of("application/problem+json", body), false, problem.refusal());
  }

  /** A user's value. Without the header, a browser could run a stored page or script with the user's rights. */
  public static Response value(byte[] bytes) {
    return Response.of(OCTET_STREAM, bytes).withHeader("X-Content-Type-Options", "nosniff");
  }

  /** A successful response. See {@link Json#write}. */
  public static Response json(Object document) {
    return ofBytes(Json.write(document));
  }

  /** A successful response whose JSON is already written. */
  public static Response ofBytes(byte[] json) {
    return Response.of("application/json", json);
  }
}
