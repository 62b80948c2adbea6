package io.flotilla.cli.common;

import static io.flotilla.cli.common.Json.JSON;
import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.net.HttpURLConnection.HTTP_MULT_CHOICE;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.flotilla.cli.common.Endpoints.Answer;
import io.flotilla.cli.common.Endpoints.Problem;
import io.flotilla.cli.common.Endpoints.Request;
import java.io.IOException;
import java.util.Set;

/** What a response proves about a request. */
final class Outcomes {
  /** These refuse a credential or a size, whether they come from a node or from a proxy. */
  private static final Set<Integer> PLAIN_REFUSALS = Set.of(401, 403, 413, 414, 431);
  /** A session keeps these refusals, so all copies of a write get the same one. */
  private static final Set<Integer> KEPT_IN_SESSION = Set.of(404, 412);

  private Outcomes() {}

  /** Whether this is a proxy's own page. Its 404 says nothing about a key, and its 503 nothing about a write. */
  static boolean isFromProxy(Answer answer) {
    return answer.status() >= HTTP_MULT_CHOICE && !PLAIN_REFUSALS.contains(answer.status())
        && Problem.read(answer.body()).filter(problem -> problem.has("outcome") || problem.has("detail")).isEmpty();
  }

  static boolean isUnknown(Answer answer) {
    return answer.status() >= HTTP_INTERNAL_ERROR
        && Problem.read(answer.body()).filter(problem -> problem.path("outcome").asText().equals("not-applied")).isEmpty();
  }

  /** A node's "not applied" is only about the copy that it has received. This corrects it if an earlier copy may be applied. */
  static Answer afterLostCopy(Request request, Answer answer) throws IOException {
    if (answer.isOk() || !request.isChange() || !(Problem.read(answer.body()).orElse(null) instanceof ObjectNode problem)) {
      return answer;
    }
    boolean coversAllCopies = request.hasSession() && KEPT_IN_SESSION.contains(answer.status()) && !problem.has("missing");
    return coversAllCopies ? answer
        : new Answer(answer.status(), answer.headers(), JSON.writeValueAsBytes(problem.put("outcome", "unknown")));
  }
}
