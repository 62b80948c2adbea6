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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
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
  public Cluster cluster() throws IOException {
    JsonNode json = Endpoints.ok(nodes.send(Endpoints.Request.get("/v1/backup/parts")));
    SortedMap<String, Boolean> parts = new TreeMap<>();
    json.path("parts").forEach(part -> parts.put(part.path("name").asString(), part.path("hasData").asBoolean()));
    return new Cluster(json.path("cluster").asString(), parts);
  }

  @Override
  public InputStream download(String id, BackupChoice choice) throws IOException {
    String query = "id=" + id + (choice.keysOnly() ? "&keys-only=true" : "")
        + (choice.without().contains(Parts.TREE) ? "&without-tree=true" : "")
        + (choice.without().contains(Parts.ETCD) ? "&without-etcd=true" : "")
        + choice.parts().map(parts -> "&parts=" + String.join(",", parts)).orElse("");
    return endpoints.download(Endpoints.Request.get("/v1/backup?" + query));
  }

  @Override
  public Pin keepPin(String id) {
    return new RenewedPin(endpoints, id);
  }

  @Override
  public void noteBackup(BackupHeader header) throws IOException {
    String time = header.time().toString();
    Map<String, Object> state = header.lacks().isEmpty() ? Map.of("lastBackup", time) : Map.of("lastBackup", time, "lacks", header.lacks());
    Endpoints.ok(nodes.send(Endpoints.Request.json("PUT", "/v1/backup/state", state)));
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
