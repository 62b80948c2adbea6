package io.flotilla.scenarios.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;

/** The REST API. */
record Rest(Http http, Map<Login, String> leases) implements Protocol {
  @Override
  public void write(Login user, int bytes) throws Exception {
    http.call("PUT", "/v1/kv/" + bytes, user.token(), "x".repeat(bytes));
  }

  @Override
  public void readAndRenew(Login user) throws Exception {
    assertThat(http.call("GET", "/v1/kv/" + SMALL_BYTES, user.token(), "")).hasSize(SMALL_BYTES);
    http.call("POST", "/v1/leases/%s/keepalive".formatted(leases.get(user)), user.token(), "");
  }

  @Override
  public void stallAsStranger(Crowd crowd) throws IOException {
    crowd.send(http.port(), http.head("PUT", "/v1/kv/stalled", "", LARGE_BYTES), 1);
  }

  @Override
  public void stallWrite(Crowd crowd, Login user, int sentBytes) throws IOException {
    crowd.send(http.port(), http.head("PUT", "/v1/kv/stalled", user.token(), LARGE_BYTES), sentBytes);
  }

  @Override
  public void stallRead(Crowd crowd, Login user) throws IOException {
    crowd.send(http.port(), http.head("GET", "/v1/kv/" + LARGE_BYTES, user.token(), 0).repeat(4), 0);
  }
}
