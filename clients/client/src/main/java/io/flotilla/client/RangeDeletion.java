package io.flotilla.client;

import io.flotilla.client.internal.JsonObject;
import io.flotilla.client.internal.Message;
import io.flotilla.client.internal.Request;
import io.flotilla.client.internal.Transport;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Deletes all pages of a range, one after another. */
final class RangeDeletion {
  private record Deleted(long keys, Optional<String> cursor) {
    static Deleted of(JsonObject json) {
      return new Deleted(json.number("deleted"), json.optionalString("cursor"));
    }
  }

  private static final Message ALL = Message.of("DELETE", "/v1/kv");

  private final Transport transport;
  private final String subject;
  private final Message range;
  private final CompletableFuture<Long> result = new CompletableFuture<>();
  private volatile CompletableFuture<Deleted> page;

  private RangeDeletion(Transport transport, String subject, Message range) {
    this.transport = transport;
    this.subject = subject;
    this.range = range;
  }

  static CompletableFuture<Long> ofPrefix(Transport transport, String prefix) {
    if (prefix.isEmpty()) {
      throw new IllegalArgumentException("the prefix of a deletion must not be empty");
    }
    return new RangeDeletion(transport, "delete the keys with the prefix '" + prefix + "'",
        ALL.withParameter("prefix", Keys.checkedPrefix(prefix))).start();
  }

  static CompletableFuture<Long> ofRange(Transport transport, String start, String end) {
    if (Keys.ORDER.compare(Keys.checked(start), Keys.checked(end)) >= 0) {
      throw new IllegalArgumentException("the start of a deletion must be before its end");
    }
    return new RangeDeletion(transport, "delete the keys from '" + start + "' to '" + end + "'",
        ALL.withParameter("start", start).withParameter("end", end)).start();
  }

  private CompletableFuture<Long> start() {
    send(range, 0);
    Futures.whenEnded(result, (keys, failure) -> page.cancel(false));
    return result;
  }

  private void send(Message message, long keysBefore) {
    CompletableFuture<Deleted> sent =
        transport.send(Request.write("delete.range", subject, message, answer -> Deleted.of(answer.body())));
    page = sent;
    Futures.whenEnded(sent, (deleted, failure) -> {
      if (failure != null) {
        result.completeExceptionally(keysBefore == 0 ? failure : partly(keysBefore, failure));
      } else if (deleted.cursor.isEmpty()) {
        result.complete(keysBefore + deleted.keys);
      } else if (!result.isDone()) {
        send(range.withParameter("cursor", deleted.cursor.get()), keysBefore + deleted.keys);
      }
    });
  }

  /** The refusal of a later page must not say that the call has had no effect. */
  private static OutcomeUnknownException partly(long keys, Throwable failure) {
    return new OutcomeUnknownException(
        "at least " + keys + " keys are deleted, and the same call deletes the rest: " + failure.getMessage(), failure);
  }
}
