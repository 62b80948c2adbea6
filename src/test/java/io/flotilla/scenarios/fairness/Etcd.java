package io.flotilla.scenarios.fairness;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Base64;

/** etcd's API in JSON. Its calls take memory in the same way as those of gRPC. */
record Etcd(Http http) implements Protocol {
  private static String base64(Object text) {
    return Base64.getEncoder().encodeToString(text.toString().getBytes(US_ASCII));
  }

  private String call(String path, Login user, String json) throws Exception {
    return http.call("POST", "/v3/" + path, user.token(), json.replace('\'', '"'));
  }

  void grantLease(Login user) throws Exception {
    call("lease/grant", user, "{'ID':1,'TTL':3600}");
  }

  @Override
  public void write(Login user, int bytes) throws Exception {
    call("kv/put", user, "{'key':'%s','value':'%s'}".formatted(base64(bytes), base64("x".repeat(bytes))));
  }

  /** The login comes from a connection without a user, like the requests of the strangers. */
  @Override
  public void readAndRenew(Login user) throws Exception {
    assertThat(call("kv/range", user, "{'key':'%s'}".formatted(base64(SMALL_BYTES)))).contains(base64("x".repeat(SMALL_BYTES)));
    assertThat(call("lease/keepalive", user, "{'ID':1}")).contains("\"TTL\":\"3600\"");
    try (Crowd own = new Crowd()) {
      String login = "{\"name\":\"%s\",\"password\":\"%s\"}".formatted(user.name(), user.token());
      var socket = own.connect(http.port());
      own.send(socket, (http.head("POST", "/v3/auth/authenticate", "", login.length()) + login).getBytes(US_ASCII), 0);
      assertThat(socket.getInputStream().readNBytes(12)).asString(US_ASCII).isEqualTo("HTTP/1.1 200");
    }
  }

  @Override
  public void stallAsStranger(Crowd crowd) throws IOException {
    crowd.send(http.port(), http.head("POST", "/v3/kv/put", "", LARGE_BYTES), 1);
  }

  @Override
  public void stallWrite(Crowd crowd, Login user, int sentBytes) throws IOException {
    crowd.send(http.port(), http.head("POST", "/v3/kv/put", user.token(), LARGE_BYTES), sentBytes);
  }

  @Override
  public void stallRead(Crowd crowd, Login user) throws IOException {
    String range = "{\"key\":\"%s\"}".formatted(base64(LARGE_BYTES));
    crowd.send(http.port(), (http.head("POST", "/v3/kv/range", user.token(), range.length()) + range).repeat(8), 0);
  }
}
