package io.flotilla.cli.backup;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.PartRecord;
import io.flotilla.backup.calls.BackupChoice;
import io.flotilla.backup.calls.PartCalls;
import io.flotilla.backup.contents.Parts;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Retries;
import io.flotilla.files.PieceLists;
import io.flotilla.files.namespace.Piece;
import io.flotilla.work.CommandFailedException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The requests about a backup's parts and pieces. Each of them is safe to repeat. Thread-safe. */
final class PartsApi implements PartCalls {
  private static final Map<String, String> LINES = Map.of("Content-Type", "application/jsonl");
  private static final Map<String, String> BYTES = Map.of("Content-Type", "application/octet-stream");

  private final Endpoints endpoints;
  private final Retries nodes;

  /** A request is repeated for at most {@code limit}. */
  PartsApi(Endpoints endpoints, Duration limit, PrintWriter err) {
    this.endpoints = endpoints;
    this.nodes = new Retries(endpoints, limit, err);
  }

  @Override
  public Optional<Cluster> cluster() throws IOException {
    Endpoints.Answer answer = nodes.send(Endpoints.Request.get("/v1/backup/parts"));
    if (answer.status() == HttpURLConnection.HTTP_NOT_FOUND || answer.status() == HttpURLConnection.HTTP_CONFLICT) {
      return Optional.empty();
    }
    JsonNode json = Endpoints.ok(answer);
    SortedMap<String, Boolean> parts = new TreeMap<>();
    json.path("parts").forEach(part -> parts.put(part.path("name").asString(), part.path("hasData").asBoolean()));
    return Optional.of(new Cluster(json.path("cluster").asString(), parts));
  }

  @Override
  public InputStream download(String id, BackupChoice choice) throws IOException {
    String query = "id=" + id + (choice.keysOnly() ? "&keys-only=true" : "")
        + (choice.without().contains(Parts.TREE) ? "&without-tree=true" : "")
        + (choice.without().contains(Parts.ETCD) ? "&without-etcd=true" : "")
        + choice.parts().map(parts -> "&parts=" + String.join(",", parts)).orElse("");
    return endpoints.download(Endpoints.Request.get("/v1/backup?" + query), headers -> {
      if (choice.parts().isEmpty()) { // With parts, the command has chosen what is left out.
        throwUnlessExcluded(headers.getOrDefault("flotilla-left-out", ""), choice);
      }
    });
  }

  private static void throwUnlessExcluded(String leftOut, BackupChoice choice) {
    List<String> lacks = Stream.of(Parts.FILES, Parts.REGISTERS).filter(leftOut::contains).toList();
    if (!choice.without().containsAll(lacks)) {
      throw new CommandFailedException(("below level 3, a backup cannot hold %s, so none was made. Run 'flotilla upgrade finish'. "
          + "To save only the rest, add --without %s").formatted(Parts.describe(lacks), String.join(",", lacks)));
    }
  }

  @Override
  public Pin keepPin(String id) {
    return new RenewedPin(endpoints, id);
  }

  /** An older node answers 400 to the field {@code lacks}, and a cluster at level 3 answers 409. */
  @Override
  public void noteBackup(BackupHeader header) throws IOException {
    String time = header.time().toString();
    if (!header.lacks().isEmpty()) {
      Endpoints.Answer answer = putState(Map.of("lastBackup", time, "lacks", header.lacks()));
      if (answer.status() != HttpURLConnection.HTTP_BAD_REQUEST && answer.status() != HttpURLConnection.HTTP_CONFLICT) {
        Endpoints.ok(answer);
        return;
      }
    }
    if (header.isComplete()) {
      Endpoints.ok(putState(Map.of("lastBackup", time)));
    }
  }

  private Endpoints.Answer putState(Map<String, Object> body) throws IOException {
    return nodes.send(Endpoints.Request.json("PUT", "/v1/backup/state", body));
  }

  @Override
  public void open() throws IOException {
    Endpoints.ok(nodes.send(Endpoints.Request.of("POST", "/v1/restore/open")));
  }

  boolean hasObject(String bucket, String key) throws IOException {
    return nodes.send(Endpoints.Request.get("/v1/files/buckets/%s/object?key=%s"
        .formatted(bucket, Endpoints.encode(key)))).isOk();
  }

  @Override
  public byte[] bytesOf(List<Piece> slices) throws IOException {
    Endpoints.Answer answer =
        nodes.send(new Endpoints.Request("POST", "/v1/backup/pieces", BYTES, PieceLists.write(slices)));
    if (!answer.isOk() || answer.body().length != Piece.lengthOf(slices)) {
      throw new CommandFailedException(answer.isOk() ? "a node has sent too few bytes" : answer.problem());
    }
    return answer.body();
  }

  @Override
  public void storePieces(String backup, byte[] body) throws IOException {
    Endpoints.ok(nodes.send(new Endpoints.Request("POST", "/v1/restore/pieces?backup=" + backup, BYTES, body)));
  }

  @Override
  public Loaded load(String part, String backup, long after, List<byte[]> records, boolean isLast) throws IOException {
    ByteArrayOutputStream lines = new ByteArrayOutputStream();
    records.forEach(record -> lines.writeBytes(new PartRecord(part, record).toLine()));
    JsonNode loaded = Endpoints.ok(nodes.send(new Endpoints.Request("POST",
        "/v1/restore/part?name=%s&backup=%s&after=%s&last=%s".formatted(part, backup, after, isLast), LINES,
        lines.toByteArray())));
    List<Piece> missing = new ArrayList<>();
    for (JsonNode piece : loaded.path("missing")) {
      missing.addAll(PieceLists.read(piece.binaryValue()));
    }
    return new Loaded(loaded.path("records").asLong(), loaded.path("done").asBoolean(), missing);
  }
}
