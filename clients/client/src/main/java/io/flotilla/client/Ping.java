package io.flotilla.client;

import io.flotilla.client.internal.JsonObject;
import io.flotilla.client.internal.Message;
import io.flotilla.client.internal.Request;
import io.flotilla.client.internal.Transport;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Asks for the user's permissions, and then reads a permitted key. A node refuses other keys without asking a quorum. */
final class Ping {
  private static final String KEY = "flotilla-ping";

  private Ping() {}

  static CompletableFuture<Void> start(Transport transport) {
    CompletableFuture<Void> result = new CompletableFuture<>();
    Request<String> session =
        Request.read("ping", "ping", Message.of("GET", "/v1/session"), answer -> prefixOf(answer.body()));
    Futures.continueWith(transport.send(session), result, prefix -> {
      Message get = Message.of("GET", "/v1/kv").withSegment(prefix + KEY);
      Request<Void> read = Request.read("ping", "ping", get, answer -> null);
      Futures.continueWith(transport.send(read.expecting(404)), result, result::complete);
    });
    return result;
  }

  /** A prefix such as {@code s3://logs/} also permits the keys that begin with it. */
  private static String prefixOf(JsonObject user) {
    return Stream.concat(user.strings("write").stream(), user.strings("read").stream()).findFirst().orElse("");
  }
}
