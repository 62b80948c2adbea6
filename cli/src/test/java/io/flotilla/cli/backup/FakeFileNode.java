package io.flotilla.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupWriter;
import io.flotilla.backup.PartRecord;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.create.NewBackup;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.repository.Repository;
import io.flotilla.backup.repository.Storage;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.files.PieceLists;
import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.SavedRecord;
import io.flotilla.files.namespace.StoredObject;
import io.flotilla.files.namespace.Version;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.Traits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Answers the requests of {@code backup create} for a cluster with one bucket. Each object is one piece. */
final class FakeFileNode implements AutoCloseable {
  static final int OBJECT_BYTES = 1_000;

  @Command
  private static final class Target {
    @Mixin
    private EndpointOptions endpoints;
  }

  /** The chunk of each object, which also gives its bytes. */
  final SortedMap<String, Long> objects = new ConcurrentSkipListMap<>();
  final AtomicLong sentPieces = new AtomicLong();
  volatile long seed = 1;
  /** The parts that the cluster has, and those of them that the next backups leave out. */
  volatile List<String> parts = List.of(Parts.FILES);
  volatile List<String> without = List.of();
  volatile List<BucketSetting> settings = List.of();

  private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final AtomicLong chunks = new AtomicLong();
  private final AtomicLong days = new AtomicLong();

  FakeFileNode() throws IOException {
    server.createContext("/", exchange -> {
      byte[] body = switch (exchange.getRequestURI().getPath()) {
        case "/v1/backup" -> file();
        case "/v1/backup/parts" -> "{\"cluster\":\"one\"}".getBytes(UTF_8);
        default -> bytesOf(PieceLists.read(exchange.getRequestBody().readAllBytes()));
      };
      exchange.getResponseHeaders().add("Connection", "close");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
      exchange.close();
    });
    server.start();
  }

  /** Writes the objects with these numbers again. */
  void write(int from, int to) {
    IntStream.range(from, to).forEach(number -> objects.put("o%03d".formatted(number), chunks.incrementAndGet()));
  }

  /** Each backup is a day later than the one before. A pack holds ten objects. */
  Manifest backUp(Storage storage) throws IOException, InterruptedException {
    Endpoints nodes = CommandLine.populateCommand(new Target(),
        "--endpoint=http://127.0.0.1:" + server.getAddress().getPort())
        .endpoints.open();
    PrintWriter err = new PrintWriter(Writer.nullWriter());
    return new NewBackup(new PartsApi(nodes, Duration.ZERO, err), new NewBackup.Options(Set.of(), false, false), _ -> { })
        .intoRepository(new Repository(storage), false, 10 * OBJECT_BYTES, _ -> { }).manifest();
  }

  private byte[] file() throws IOException {
    List<SavedRecord> records = new ArrayList<>();
    objects.values().stream().sorted().forEach(chunk -> records.add(new SavedRecord.SavedPiece(pieceOf(chunk), seed)));
    records.add(new SavedRecord.SavedBucket("b", "b", 0, settings));
    objects.forEach((key, chunk) -> records.add(versionOf(key, List.of(pieceOf(chunk)))));
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    List<String> saved = parts.stream().filter(part -> !without.contains(part)).toList();
    BackupHeader header = new BackupHeader(Instant.EPOCH.plus(Duration.ofDays(days.incrementAndGet())), "1.1.0", 1,
        OptionalLong.empty(), saved.contains(Parts.ETCD) ? OptionalLong.of(1) : OptionalLong.empty(),
        saved.stream().filter(part -> !part.equals(Parts.ETCD)).toList(), without);
    try (BackupWriter writer = new BackupWriter(file, header, AccessList.EMPTY)) {
      for (SavedRecord record : saved.contains(Parts.FILES) ? records : List.<SavedRecord>of()) {
        writer.write(new PartRecord("files", SavedRecord.CODEC.encode(record)));
      }
      writer.finish();
    }
    return file.toByteArray();
  }

  private static SavedRecord.SavedVersion versionOf(String key, List<Piece> pieces) {
    ObjectInfo info = new ObjectInfo(1, Piece.lengthOf(pieces), 0, "", Optional.empty(), new TreeMap<>());
    return new SavedRecord.SavedVersion(key,
        new Version.StoredVersion(new StoredObject(info, pieces, 0), false, Traits.NONE, List.of(), 0), Optional.empty());
  }

  private static Piece pieceOf(long chunk) {
    return new Piece(chunk, 0, OBJECT_BYTES);
  }

  private byte[] bytesOf(List<Piece> pieces) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (Piece piece : pieces) {
      byte[] bytes = new byte[piece.length()];
      new Random(piece.chunk()).nextBytes(bytes);
      all.writeBytes(bytes);
    }
    sentPieces.addAndGet(pieces.size());
    return all.toByteArray();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
