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
      CompletableFuture<?> read = transport.send(Operation.get(prefix + KEY).request(Result::entry));
      Futures.continueWith(read, result, entry -> result.complete(null));
    });
    return result;
  }

  private static String prefixOf(JsonObject user) {
    return Stream.concat(user.strings("write").stream(), user.strings("read").stream())
        .filter(prefix -> !prefix.startsWith("s3://") && !prefix.startsWith("etcd://"))
        .findFirst().orElse("");
  }
}
