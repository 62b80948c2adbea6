package io.flotilla.files.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.flotilla.files.namespace.ChunkPort;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.platform.ChunkDisk;
import io.flotilla.files.platform.ChunkNetwork;
import io.flotilla.files.platform.FilePlatform;
import io.flotilla.files.platform.Link;
import io.flotilla.files.platform.Threads;
import io.flotilla.files.process.ChunkFolder;
import io.flotilla.files.process.ProcessThreads;
import io.flotilla.files.process.SocketNetwork;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Chains of real sockets and folders in one JVM. */
class ChunkPortTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Piece RUN = new Piece(1, ChunkHeader.BYTES, 20);

  @TempDir
  private Path folder;
  private final Threads threads = new ProcessThreads();
  private final List<Chains> nodes = new ArrayList<>();

  private Chains node(long reserveBytes, Duration timeout) throws IOException {
    String id = "n" + (nodes.size() + 1);
    ChunkDisk disk = ChunkFolder.open(folder.resolve(id));
    ChunkNetwork network = SocketNetwork.listen(new SocketNetwork.Settings("127.0.0.1", "127.0.0.1", 0, Optional.empty(), 100), threads);
    FilePlatform platform = new FilePlatform(threads, disk, network, InstantSource.system(), "secret");
    nodes.add(new Chains(id, platform, new LocalChunks(disk, reserveBytes, () -> false), timeout));
    return nodes.getLast();
  }

  private static ChunkServer serverOf(Chains node) {
    return new ChunkServer(node, _ -> new NodeStatus(new TreeSet<>(), 0, new NodeStatus.Repairs(0, 0, 0, 0, 0, 0, List.of(), Duration.ZERO),
        new NodeStatus.Scrubbing(false, 0, Duration.ZERO)));
  }

  private ChunkPort serving(long reserveBytes) throws IOException {
    Chains node = node(reserveBytes, PATIENCE);
    node.platform().network().serve(serverOf(node)::serve);
    return portOf(node);
  }

  private static ChunkPort portOf(Chains node) {
    return new ChunkPort(node.self(), "127.0.0.1", node.platform().network().port(), "secret");
  }

  @Test
  void aConnectionGoesToTheNodesCurrentHost() throws IOException {
    ChunkPort serving = serving(0);
    ChunkPort announced = new ChunkPort(serving.node(), "original.invalid", serving.port(), serving.secret());
    var settings = new SocketNetwork.Settings("127.0.0.1", "127.0.0.1", 0, Optional.empty(), 1, _ -> serving.host());
    ChunkNetwork network = SocketNetwork.listen(settings, threads);
    try {
      assertThatCode(() -> network.connect(announced, PATIENCE).close()).doesNotThrowAnyException();
    } finally {
      network.close();
    }
  }

  @AfterEach
  void stop() {
    CompletionStage<?> stopped = threads.stop();
    nodes.forEach(node -> node.platform().network().close());
    stopped.toCompletableFuture().join();
  }

  private static byte[] blocksOf(Piece run) {
    byte[] blocks = new byte[run.storedBytes()];
    Blocks.addHeaders(run, blocks);
    return blocks;
  }

  private void write(List<ChunkPort> members, Piece piece) throws MemberFailure {
    try (Chain chain = nodes.getFirst().begin(piece.chunk(), members)) {
      for (Piece run : Blocks.groupsOf(piece)) {
        chain.write(run, blocksOf(run));
      }
      chain.sync().await();
    }
  }

  private void expectFailureOf(String node, List<ChunkPort> members, Piece piece) {
    assertThatThrownBy(() -> write(members, piece))
        .isInstanceOfSatisfying(MemberFailure.class, failure -> assertThat(failure.node()).isEqualTo(node));
  }

  @Test
  void eachMemberServesAConfirmedBlockGroupToThoseWithItsSecret() throws Exception {
    List<ChunkPort> members = List.of(serving(0), serving(0), serving(0));
    write(members, RUN);

    ChunkClient client = new ChunkClient(nodes.getFirst().platform(), PATIENCE);
    for (ChunkPort member : members) {
      assertThat(client.read(member, RUN, Blocks.newGroupBuffer(), 0)).hasValue(RUN.length());
      assertThat(client.probe(new ChunkPort(member.node(), member.host(), member.port(), "wrong"), new Frame.Probe(false))).isEmpty();
    }
  }

  @Test
  void anInterruptedReadIsNoSignOfDamage() throws Exception {
    write(List.of(serving(0)), RUN);
    LocalChunks local = nodes.getFirst().local();

    Thread.currentThread().interrupt();
    Throwable thrown = catchThrowable(() -> local.read(RUN, Blocks.newGroupBuffer(), 0));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(thrown).isInstanceOf(CancellationException.class);
    assertThat(local.suspects()).isEmpty();
  }

  @Test
  void aMemberNeverOpensAFileAgain() throws Exception {
    List<ChunkPort> members = List.of(serving(0), serving(0));
    write(members, RUN);

    expectFailureOf("n2", members.subList(1, 2), RUN);
  }

  @Test
  void theWriterLearnsWhichMemberHasFailed() throws Exception {
    expectFailureOf("n3", List.of(serving(0), serving(0), serving(Long.MAX_VALUE)), new Piece(1, ChunkHeader.BYTES, 8 << 20));
  }

  @Test
  void aWriteToANodeThatDoesNotReadTimesOut() throws Exception {
    node(0, Duration.ofMillis(200));

    expectFailureOf("n2", List.of(portOf(node(0, PATIENCE))), new Piece(1, ChunkHeader.BYTES, 256 << 20));
  }

  @Test
  void damagedFramesOnlyEndTheirConnection() throws Exception {
    Chains node = node(0, PATIENCE);
    Random random = new Random(1);
    for (int chunk = 1; chunk <= 300; chunk++) {
      Piece run = new Piece(chunk, ChunkHeader.BYTES, 20);
      byte[] bytes = conversation(run);
      bytes[random.nextInt(bytes.length)] ^= (byte) random.nextInt(1, 256);
      Recorded link = new Recorded(bytes);

      serverOf(node).serve(link);

      if (link.out.toString(StandardCharsets.ISO_8859_1).contains("Confirmed")) {
        assertThat(node.local().read(run, Blocks.newGroupBuffer(), 0)).as("chunk %d", chunk).hasValue(run.length());
      }
    }
  }

  private static byte[] conversation(Piece run) throws IOException {
    Recorded recorded = new Recorded(new byte[0]);
    FrameLink link = new FrameLink(recorded);
    for (Frame frame : List.of(new Frame.Hello("secret"), new Frame.Probe(false), new Frame.Read(run),
        new Frame.Begin(run.chunk(), List.of()), new Frame.Write(run))) {
      link.send(frame);
    }
    link.sendBlocks(blocksOf(run), run.length());
    link.send(new Frame.Sync());
    return recorded.out.toByteArray();
  }

  private record Recorded(DataInputStream in, ByteArrayOutputStream out) implements Link {

    Recorded(byte[] input) {
      this(new DataInputStream(new ByteArrayInputStream(input)), new ByteArrayOutputStream());
    }

    @Override
    public void setTimeout(Duration limit) {}

    @Override
    public void write(byte[] bytes, int length) {
      out.write(bytes, 0, length);
    }

    @Override
    public void flush() {}

    @Override
    public void readFully(byte[] into, int offset, int length) throws IOException {
      in.readFully(into, offset, length);
    }

    @Override
    public void close() {}
  }
}
