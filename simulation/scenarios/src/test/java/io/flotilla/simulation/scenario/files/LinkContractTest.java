package io.flotilla.simulation.scenario.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.files.platform.ChunkNetwork;
import io.flotilla.files.platform.Link;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the file store expects of its connections. TCP and the simulated links must both give it. */
class LinkContractTest {
  private static final Duration SHORT = Duration.ofMillis(50);

  @TempDir Path folder;

  private record Ends(ChunkNetwork port, Link client, Link server) {}

  /** The port's handler keeps the connection open, and leaves it to the test. */
  private static Ends connect(Machines machines) throws IOException {
    CompletableFuture<Link> accepted = new CompletableFuture<>();
    ChunkNetwork port = machines.listen();
    port.serve(link -> {
      accepted.complete(link);
      machines.threads().sleep(Machines.PATIENCE.multipliedBy(2));
    });
    Link client = machines.connect(port);
    assertThat(machines.threads().await(accepted, Machines.PATIENCE)).isTrue();
    accepted.join().setTimeout(Machines.PATIENCE);
    return new Ends(port, client, accepted.join());
  }

  @ParameterizedTest
  @EnumSource
  void flushedBytesArriveInOrderBeforeTheEnd(Machines.Kind kind) throws Exception {
    kind.run(folder, machines -> {
      Ends ends = connect(machines);
      byte[] reused = {1, 2, 9};
      ends.client.write(reused, 2);
      reused[0] = 3;
      ends.client.write(reused, 1);
      ends.client.flush();
      ends.client.write(reused, 1);
      ends.client.close();
      byte[] into = new byte[4];
      ends.server.readFully(into, 1, 1);
      ends.server.readFully(into, 2, 2);
      assertThat(into).containsExactly(0, 1, 2, 3);
      assertEnded(ends.server);
      assertEnded(ends.client);
    });
  }

  @ParameterizedTest
  @EnumSource
  void aReadTimesOutIfNothingIsFlushed(Machines.Kind kind) throws Exception {
    kind.run(folder, machines -> {
      Ends ends = connect(machines);
      ends.server.write(new byte[1], 1);
      ends.client.setTimeout(SHORT);
      assertThatThrownBy(() -> ends.client.readFully(new byte[1], 0, 1)).isInstanceOf(SocketTimeoutException.class);
    });
  }

  @ParameterizedTest
  @EnumSource
  void aWriteTimesOutIfThePeerDoesNotRead(Machines.Kind kind) throws Exception {
    kind.run(folder, machines -> {
      Link client = connect(machines).client;
      client.setTimeout(SHORT);
      assertThatThrownBy(() -> writeMebibytes(client, 64)).isInstanceOf(SocketTimeoutException.class);
    });
  }

  @ParameterizedTest
  @EnumSource
  void aWriteContinuesWhenThePeerReads(Machines.Kind kind) throws Exception {
    kind.run(folder, machines -> {
      Ends ends = connect(machines);
      CompletableFuture<Void> read = new CompletableFuture<>();
      machines.threads().start("reader", () -> {
        try {
          machines.threads().sleep(SHORT);
          ends.server.readFully(new byte[16 << 20], 0, 16 << 20);
          read.complete(null);
        } catch (IOException failure) {
          read.completeExceptionally(failure);
        }
      });
      writeMebibytes(ends.client, 16);
      assertThat(machines.threads().await(read, Machines.PATIENCE)).isTrue();
      assertThat(read).isCompleted();
    });
  }

  @ParameterizedTest
  @EnumSource
  void aConnectionEndsWithItsHandler(Machines.Kind kind) throws Exception {
    kind.run(folder, machines -> {
      ChunkNetwork port = machines.listen();
      port.serve(_ -> { });
      assertEnded(machines.connect(port));
    });
  }

  @ParameterizedTest
  @EnumSource
  void aClosedPortEndsItsConnectionsAndTakesNoMore(Machines.Kind kind) throws Exception {
    kind.run(folder, machines -> {
      Ends ends = connect(machines);
      ends.port.close();
      assertEnded(ends.client);
      assertThatThrownBy(() -> machines.connect(ends.port).readFully(new byte[1], 0, 1)).isInstanceOf(IOException.class)
          .isNotInstanceOf(SocketTimeoutException.class);
    });
  }

  private static void writeMebibytes(Link link, int count) throws IOException {
    byte[] bytes = new byte[1 << 20];
    for (int i = 0; i < count; i++) {
      link.write(bytes, bytes.length);
      link.flush();
    }
  }

  private static void assertEnded(Link link) {
    assertThatThrownBy(() -> link.readFully(new byte[1], 0, 1)).isInstanceOf(IOException.class)
        .isNotInstanceOf(SocketTimeoutException.class);
  }
}
