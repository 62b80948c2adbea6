package io.flotilla.cli.common;

import io.flotilla.cli.common.Endpoints.Answer;
import io.flotilla.cli.common.Endpoints.Request;
import java.io.IOException;

/** Sends one request repeatedly. Once a copy may have been applied, no later refusal is reported as "not applied". */
public final class Copies {
  private final Endpoints nodes;
  private final Request request;
  private boolean mayBeApplied;

  public Copies(Endpoints nodes, Request request) {
    this.nodes = nodes;
    this.request = request;
  }

  /** Like {@link Endpoints#send}. */
  public Answer sendNext() throws IOException {
    try {
      Answer answer = nodes.send(request);
      mayBeApplied |= Outcomes.isUnknown(answer);
      return mayBeApplied ? Outcomes.afterLostCopy(request, answer) : answer;
    } catch (IOException e) {
      mayBeApplied |= nodes.hasLostChange();
      throw e;
    }
  }
}
