package io.flotilla.cli.transfer;

import static io.flotilla.cli.common.Json.JSON;
import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_ENTITY_TOO_LARGE;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_PRECON_FAILED;

import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Answer;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.Retries;
import io.flotilla.kv.Key;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The requests of an import. The limits of a batch are settings of the nodes, so a batch that is too large is halved. A
 * single key is sent without a batch, because its value may be larger than a batch may be.
 */
final class RemoteStore {
  /** Takes an entry, and the value that its key has in the cluster. */
  interface StoredAction {
    void run(Entry entry, Optional<byte[]> stored) throws IOException;
  }

  private final Retries nodes;
  private final String session = UUID.randomUUID().toString();
  private long sequence;

  RemoteStore(Retries nodes) {
    this.nodes = nodes;
  }

  /** The prefixes of the keys that the caller may write. */
  List<String> writablePrefixes() throws IOException {
    JsonNode caller = Endpoints.ok(nodes.send(Request.get("/v1/session")));
    return caller.path("admin").asBoolean() ? List.of("") : caller.path("write").valueStream().map(JsonNode::asString).toList();
  }

  /** The caller must be allowed to write the key. A probe has a condition that never holds. */
  SizeLimit valueLimit(Key key) {
    String neverHolds = pathOf(key) + "?version=" + Long.MAX_VALUE;
    return new SizeLimit("flotilla.kv.max-value-size", bytes -> write(new Request("PUT", neverHolds, Map.of(), new byte[bytes])));
  }

  /** Batches and mutations share this limit. A probe is a batch that reads the key, followed by spaces. */
  SizeLimit bodyLimit(Key key) {
    Request read = getsOf(List.of(new Entry("", key, new byte[0])));
    return new SizeLimit("flotilla.http.max-batch-size", bytes -> {
      byte[] padded = Arrays.copyOf(read.body(), bytes);
      Arrays.fill(padded, read.body().length, bytes, (byte) ' ');
      return nodes.send(new Request(read.method(), read.path(), read.headers(), padded));
    });
  }

  /** Passes on the entries in order. It keeps only the values of one answer in memory. */
  void readAll(List<Entry> entries, StoredAction action) throws IOException {
    if (entries.size() == 1) {
      Answer answer = nodes.send(Request.get(pathOf(entries.getFirst().key())));
      action.run(entries.getFirst(), answer.status() == HTTP_NOT_FOUND ? Optional.empty() : Optional.of(bodyOf(answer)));
      return;
    }
    Answer answer = nodes.send(getsOf(entries));
    if (isTooMuch(answer)) {
      for (List<Entry> half : halvesOf(entries)) {
        readAll(half, action);
      }
      return;
    }
    JsonNode results = Endpoints.ok(answer).path("results");
    for (int i = 0; i < entries.size(); i++) {
      JsonNode value = results.required(i).path("value");
      action.run(entries.get(i), value.isNull() ? Optional.empty() : Optional.of(value.binaryValue()));
    }
  }

  /**
   * Writes the entries in order, and reports each part that is written.
   *
   * @return false if it has stopped, because {@code onlyIfAbsent} is set and a key exists
   */
  boolean put(List<Entry> entries, boolean onlyIfAbsent, Consumer<List<Entry>> onWritten) throws IOException {
    Answer answer = write(entries.size() == 1
        ? putOf(entries.getFirst(), onlyIfAbsent)
        : batchOf(entries, (put, entry) -> describePut(put, entry, onlyIfAbsent)));
    if (isTooMuch(answer) && entries.size() > 1) {
      List<List<Entry>> halves = halvesOf(entries);
      return put(halves.getFirst(), onlyIfAbsent, onWritten) && put(halves.getLast(), onlyIfAbsent, onWritten);
    }
    if (answer.status() == HTTP_PRECON_FAILED) {
      return false;
    }
    Endpoints.ok(answer);
    onWritten.accept(entries);
    return true;
  }

  /** All writes share one session, because the groups keep the last reply of each. */
  private Answer write(Request request) throws IOException {
    return nodes.send(request.withSession(session, sequence++));
  }

  private static Request putOf(Entry entry, boolean onlyIfAbsent) {
    StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
    if (onlyIfAbsent) {
      query.add("version=0");
    }
    entry.ttl().ifPresent(ttl -> query.add("ttl=" + ttl.toMillis() + "ms"));
    return new Request("PUT", pathOf(entry.key()) + query, Map.of(), entry.value());
  }

  private static void describePut(ObjectNode put, Entry entry, boolean onlyIfAbsent) {
    put.put("op", "put").put("value", entry.value());
    entry.ttl().ifPresent(ttl -> put.put("ttl", ttl.toMillis() + "ms"));
    if (onlyIfAbsent) {
      put.put("version", 0);
    }
  }

  private static Request getsOf(List<Entry> entries) {
    return batchOf(entries, (get, _) -> get.put("op", "get"));
  }

  private static Request batchOf(List<Entry> entries, BiConsumer<ObjectNode, Entry> describe) {
    ArrayNode operations = JSON.createArrayNode();
    entries.forEach(entry -> describe.accept(operations.addObject().put("key", entry.key().toString()), entry));
    return Request.json("POST", "/v1/batch", Map.of("then", operations));
  }

  /** A batch with keys in too many groups is a bad request. If the cause is another one, the first single key reports it. */
  private static boolean isTooMuch(Answer answer) {
    return answer.status() == HTTP_ENTITY_TOO_LARGE || answer.status() == HTTP_BAD_REQUEST;
  }

  private static List<List<Entry>> halvesOf(List<Entry> entries) {
    return List.of(entries.subList(0, entries.size() / 2), entries.subList(entries.size() / 2, entries.size()));
  }

  private static byte[] bodyOf(Answer answer) {
    if (!answer.isOk()) {
      throw new CommandFailedException(answer.problem());
    }
    return answer.body();
  }

  private static String pathOf(Key key) {
    return "/v1/kv/" + Endpoints.encode(key.toString());
  }
}
