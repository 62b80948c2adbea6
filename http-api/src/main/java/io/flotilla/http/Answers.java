package io.flotilla.http;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import io.flotilla.http.Problem.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpCharsets;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.util.ByteString;

/** Builds responses with JSON and with problems. Each family of typed replies has a class that maps it to these. */
public final class Answers {
  /** For users' values. Otherwise a browser could run a stored page or script with the user's rights. */
  public static final HttpHeader NO_SNIFF = RawHeader.create("X-Content-Type-Options", "nosniff");
  private static final ContentType PROBLEM_JSON = ContentTypes.create(
      MediaTypes.customWithFixedCharset("application", "problem+json", HttpCharsets.UTF_8, Map.of(), false));
  private static final HttpResponse OK = HttpResponse.create();
  /** The body of RFC 9457. {@code members} follow the other fields, at the same level. */
  private record ProblemJson(String type, String title, int status, String detail, String outcome, @JsonAnyGetter Map<String, Object> members) {}

  private Answers() {}

  public static HttpResponse problem(Problem problem) {
    List<HttpHeader> headers = new ArrayList<>(2);
    problem.retryAfterSeconds().ifPresent(seconds -> headers.add(RawHeader.create("Retry-After", Long.toString(seconds))));
    if (!problem.allow().isEmpty()) {
      headers.add(RawHeader.create("Allow", problem.allow()));
    }
    Kind kind = problem.kind();
    kind.challenge().ifPresent(challenge -> headers.add(RawHeader.create("WWW-Authenticate", challenge)));
    byte[] body = Json.write(new ProblemJson(kind.type, kind.title, kind.status, problem.detail(), problem.outcome().text, problem.members()));
    return HttpResponse.create()
        .withStatus(kind.status)
        .withHeaders(headers)
        .withEntity(HttpEntities.create(PROBLEM_JSON, ByteString.fromArrayUnsafe(body)));
  }

  /** A successful response. See {@link Json#write}. */
  public static HttpResponse json(Object document) {
    return ofBytes(Json.write(document));
  }

  /** A successful response whose JSON is already written. */
  public static HttpResponse ofBytes(byte[] json) {
    return OK.withEntity(HttpEntities.create(ContentTypes.APPLICATION_JSON, ByteString.fromArrayUnsafe(json)));
  }
}
