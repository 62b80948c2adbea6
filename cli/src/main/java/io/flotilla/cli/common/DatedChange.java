package io.flotilla.cli.common;

import io.flotilla.cli.common.Endpoints.Answer;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.text.KnownTexts;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Reads the registry, the names or the quotas, and sends their number with each copy of one change. So a late copy undoes no later change. */
public final class DatedChange {
  private final Endpoints nodes;
  private final String statePath;
  private JsonNode state;

  DatedChange(Endpoints nodes, String statePath) throws IOException {
    this.nodes = nodes;
    this.statePath = statePath;
    read();
  }

  private void read() throws IOException {
    state = Endpoints.ok(nodes.send(Request.get(statePath)));
  }

  /** What was read. */
  public JsonNode state() {
    return state;
  }

  /** If another change has come first, begins again. That is safe only as long as no copy may have been applied. */
  public Answer send(Request change) throws IOException {
    Answer answer = repeat(change);
    while (isOutdated(answer) && !nodes.hasLostChange()) {
      read();
      answer = repeat(change);
    }
    return answer;
  }

  private static boolean isOutdated(Answer answer) {
    return answer.status() == HttpURLConnection.HTTP_CONFLICT && KnownTexts.isOutdated(answer.problem());
  }

  /** Sends the change with the same number as before. */
  Answer repeat(Request change) throws IOException {
    Map<String, String> headers = new HashMap<>(change.headers());
    headers.put("Flotilla-As-Of", state.path("number").asString());
    return nodes.send(new Request(change.method(), change.path(), headers, change.body()));
  }
}
