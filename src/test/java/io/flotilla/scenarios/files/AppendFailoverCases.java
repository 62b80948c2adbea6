package io.flotilla.scenarios.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.files.node.NamespaceClient;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Many writers append to one object while nodes are killed. One node stays dead. */
abstract class AppendFailoverCases extends BucketFixture {
  private static final int WRITERS = 16;

  private record Acknowledged(long offset, String text) {}

  private final Queue<Acknowledged> acknowledged = new ConcurrentLinkedQueue<>();
  private final List<S3Client> clients;
  private volatile boolean isWriting;

  AppendFailoverCases(FilesCluster cluster) {
    super(cluster);
    clients = cluster.nodes().ids().stream().map(id -> cluster.clientBuilder(id)
        .overrideConfiguration(all -> all.retryStrategy(retry -> retry.maxAttempts(1))).build()).toList();
  }

  @AfterEach
  void closeWriters() {
    clients.forEach(S3Client::close);
  }

  @Test
  void eachRecordIsAtItsOffsetOnceAndTheObjectHasNothingElse() {
    LocalCluster nodes = cluster.nodes();
    String follower = nodes.follower(NamespaceClient.GROUP);
    appendDuring(() -> nodes.kill(follower));
    nodes.restart(follower);
    nodes.awaitReady(nodes.ids());
    appendDuring(() -> nodes.kill(nodes.leader(NamespaceClient.GROUP)));

    StringBuilder expected = new StringBuilder();
    for (Acknowledged record : acknowledged.stream().sorted(Comparator.comparingLong(Acknowledged::offset)).toList()) {
      assertThat(record.offset()).as(record.text()).isEqualTo(expected.length());
      expected.append(record.text());
    }
    String stored = atAnyNode(client -> client.getObjectAsBytes(request -> request.bucket(bucket).key("log")).asUtf8String());
    assertThat(stored).isEqualTo(expected.toString());
  }

  private void appendDuring(Runnable failure) {
    isWriting = true;
    List<CompletableFuture<Void>> writers =
        Stream.generate(() -> CompletableFuture.runAsync(this::write, Thread.ofVirtual()::start)).limit(WRITERS).toList();
    try {
      awaitMoreRecords();
      failure.run();
      awaitMoreRecords();
    } finally {
      isWriting = false;
    }
    writers.forEach(CompletableFuture::join);
  }

  private void awaitMoreRecords() {
    int wanted = acknowledged.size() + 4 * WRITERS;
    Await.until(wanted + " records are acknowledged", () -> acknowledged.size() >= wanted);
  }

  private void write() {
    UUID session = UUID.randomUUID();
    for (long next = 0; isWriting; next++) {
      long sequence = next;
      String text = session + " " + sequence + "\n";
      acknowledged.add(new Acknowledged(atAnyNode(client -> append(client, "log", text, session, sequence)), text));
    }
  }

  /** Retries only after a lost connection or 503. */
  private <T> T atAnyNode(Function<S3Client, T> call) {
    return Await.value("a node's answer", () -> {
      try {
        return Optional.of(call.apply(clients.get(ThreadLocalRandom.current().nextInt(clients.size()))));
      } catch (S3Exception refusal) {
        assertThat(refusal.statusCode()).as("%s", refusal).isEqualTo(503);
        throw refusal;
      }
    });
  }
}
