package io.flotilla.scenarios.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.embedded.FlotillaNode;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.scenarios.cluster.LocalTokens;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Embedded nodes with every service and the state machine {@code sum}. Each cluster of one {@code firstPort} has the
 * same ports.
 */
final class FullCluster implements AutoCloseable {
  static final int PORTS = 10;

  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** Adds up the lengths of its commands. */
  private static final class Sum implements StateMachine {
    private long sum;

    @Override
    public byte[] apply(long index, long timeMillis, byte[] command) {
      sum += command.length;
      return Long.toString(sum).getBytes(UTF_8);
    }

    @Override
    public Optional<byte[]> query(byte[] query) {
      return Optional.of(Long.toString(sum).getBytes(UTF_8));
    }

    @Override
    public SnapshotContent snapshot() {
      byte[] frozen = Long.toString(sum).getBytes(UTF_8);
      return out -> out.write(frozen);
    }

    @Override
    public void restore(InputStream content) throws IOException {
      sum = Long.parseLong(new String(content.readAllBytes(), UTF_8));
    }

    @Override
    public long sizeBytes() {
      return Long.BYTES;
    }
  }

  private final Path firstData;
  private final int firstPort;
  private final List<FlotillaNode> nodes = new ArrayList<>();

  /** At most two nodes. */
  FullCluster(Path folder, int size, int firstPort, boolean awaitsRestore) {
    this.firstData = folder.resolve("n1");
    this.firstPort = firstPort;
    String all = IntStream.range(0, size).mapToObj(i ->
        "{ id = n%d, host = 127.0.0.1, port = %d }".formatted(i + 1, firstPort + 5 * i)).collect(Collectors.joining(","));
    for (int i = 0; i < size; i++) {
      int port = firstPort + 5 * i;
      nodes.add(FlotillaNode.builder(ConfigFactory.parseString("""
          flotilla {
            node.id = n%d, persistence.directory = "%s", cluster { initial-nodes = [%s], await-restore = %s }
            remoting.port = %d, http { enabled = on, port = %d }, zookeeper.port = %d, etcd.port = %d
            files { enabled = on, s3.port = %d, request-timeout = 50 s }
            raft.max-state-size = 64 MiB, kv { request-timeout = 40 s, records-in-memory = 1 MiB }
          }""".formatted(i + 1, folder.resolve("n" + (i + 1)), all, awaitsRestore, port, port + 1, port + 2, port + 3, port + 4)))
          .machine("sum", Sum::new).startTimeout(LIMIT).start());
    }
    nodes.forEach(node -> node.awaitReady(LIMIT));
  }

  FlotillaNode node() {
    return nodes.getFirst();
  }

  String url() {
    return "http://127.0.0.1:" + (firstPort + 1);
  }

  /** The options with which a command reaches the first node as its administrator. */
  List<String> options() {
    return List.of("--endpoint", url(), "--data", firstData.toString());
  }

  String zooKeeper() {
    return "127.0.0.1:" + (firstPort + 2);
  }

  String etcd() {
    return "http://127.0.0.1:" + (firstPort + 3);
  }

  List<Integer> clientPorts() {
    return List.of(firstPort + 2, firstPort + 3, firstPort + 4);
  }

  S3Client s3(AwsCredentials key) {
    return S3Client.builder().endpointOverride(URI.create("http://127.0.0.1:" + (firstPort + 4))).forcePathStyle(true)
        .region(Region.US_EAST_1).credentialsProvider(StaticCredentialsProvider.create(key)).build();
  }

  /** In the body, an apostrophe stands for a quotation mark. */
  HttpResponse<String> send(String method, String path, String body) throws IOException, InterruptedException {
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(LocalTokens.request(URI.create(url() + path), firstData).header("Content-Type", "application/json")
          .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))).build(),
              HttpResponse.BodyHandlers.ofString());
    }
  }

  JsonNode expect(String method, String path, String body) throws IOException, InterruptedException {
    HttpResponse<String> answer = send(method, path, body);
    assertThat(answer.statusCode()).as("%s %s: %s", method, path, answer.body()).isBetween(200, 201);
    return new ObjectMapper().readTree(answer.body());
  }

  @Override
  public void close() {
    nodes.forEach(FlotillaNode::crash);
  }
}
