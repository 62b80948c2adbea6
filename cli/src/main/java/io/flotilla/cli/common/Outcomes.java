package io.flotilla.cli.common;

import static io.flotilla.cli.common.Json.JSON;
import static io.flotilla.client.internal.Answer.ofError;
import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.net.HttpURLConnection.HTTP_MULT_CHOICE;

import io.flotilla.cli.common.Endpoints.Answer;
import io.flotilla.cli.common.Endpoints.Problem;
import io.flotilla.cli.common.Endpoints.Request;
import java.net.HttpURLConnection;
import tools.jackson.databind.node.ObjectNode;

/** What a response proves about a request, by the rules of the thin client. */
final class Outcomes {
  private Outcomes() {}

  /** Whether this is a proxy's own page. Its 404 says nothing about a key, and its 503 nothing about a write. */
  static boolean isFromProxy(Answer answer) {
    // HttpURLConnection discards the body of a 401 after a change, so its sender is unknown.
    if (answer.status() < HTTP_MULT_CHOICE || answer.status() == HttpURLConnection.HTTP_UNAUTHORIZED) {
      return false;
    }
    var error = ofError(answer.status(), answer.body());
    return !error.isRefusal() && !error.isProblem() && !error.body().has("detail");
  }

  static boolean isUnknown(Answer answer) {
    return answer.status() >= HTTP_INTERNAL_ERROR && !ofError(answer.status(), answer.body()).isRefusal();
  }

  /** A node's "not applied" is only about the copy that it has received. This corrects it if an earlier copy may be applied. */
  static Answer afterLostCopy(Request request, Answer answer) {
    if (answer.isOk() || !request.isChange() || !(Problem.read(answer.body()).orElse(null) instanceof ObjectNode problem)) {
      return answer;
    }
    boolean coversAllCopies = request.hasSession() && ofError(answer.status(), answer.body()).coversAllCopies();
    return coversAllCopies ? answer
        : new Answer(answer.status(), answer.headers(), JSON.writeValueAsBytes(problem.put("outcome", "unknown")));
  }
}
