package io.flotilla.node.link;

import static io.flotilla.node.link.LinkedSystem.CLUSTER;
import static io.flotilla.node.link.LinkedSystem.EAR;
import static io.flotilla.node.link.LinkedSystem.PATIENCE;
import static io.flotilla.node.link.LinkedSystem.await;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.flotilla.persistence.kryo.KryoSerializer;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import io.flotilla.testing.Authority;
import io.flotilla.tls.LocalCertificate;
import io.flotilla.tls.NodeSockets;
import io.flotilla.tls.Refusals;
import io.flotilla.tls.TlsFiles;
import io.flotilla.tls.TlsSettings;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Real actor systems on loopback. Where the other node must misbehave, a socket plays it. */
@Timeout(60)
class NodeLinksTest {
  /** With this, a link is not left because the machine is busy. */
  private static final String PATIENT = "flotilla.raft.election-timeout-min = 10 m\nflotilla.remoting.silence-timeout = 10 m\n";

  private final List<AutoCloseable> open = new ArrayList<>();
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final Logger readerLog = (Logger) LoggerFactory.getLogger(LinkReader.class);
  /** No system listens on this port, so this address gets a link only if a socket claims it. */
  private String played;

  @BeforeEach
  void holdAPort() throws IOException {
    Socket holder = new Socket();
    open.add(holder);
    holder.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    played = "127.0.0.1:" + holder.getLocalPort();
  }

  @BeforeEach
  void listenToLog() {
    log.start();
    readerLog.setLevel(Level.WARN);
    readerLog.setAdditive(false);
    readerLog.addAppender(log);
  }

  @AfterEach
  void stop() throws Exception {
    readerLog.detachAppender(log);
    for (AutoCloseable each : open.reversed()) {
      each.close();
    }
  }

  @Test
  void messagesArriveOnceAndInOrderInBothDirections() throws InterruptedException {
    LinkedSystem a = start(PATIENT);
    LinkedSystem b = start(PATIENT);
    assertThat(a.links.probe(b.address)).isEmpty();

    for (int i = 0; i < 2_000; i++) {
      a.sendByLink(b.address, replies(i, i % 100 == 0 ? 1 << 20 : 10));
    }
    for (int i = 0; i < 2_000; i++) {
      assertThat(idOf(b.received.take())).isEqualTo(i);
    }

    assertThat(b.links.maybeSend(a.address, EAR, replies(7, 0))).as("the same connection serves the way back").isTrue();
    assertThat(idOf(a.received.take())).isEqualTo(7);
    assertThat(a.links.probe(b.address)).contains(true);
    assertThat(a.links.maybeSend(b.address, EAR, replies(0, 2 << 20))).as("larger than a frame of remoting").isFalse();
  }

  @Test
  void aRequestGetsALocalReplyAddressThatOutlastsTheLink() throws InterruptedException {
    LinkedSystem a = start(PATIENT);
    LinkedSystem b = start(PATIENT);
    ActorRef<Replies> ear = ActorRefResolver.get(a.system).resolveActorRef(a.system.address() + EAR);
    a.sendByLink(b.address, new Requests(List.of(new Request.AskWhetherLeader(1)), ear));
    ActorRef<Replies> replyTo = ((Requests) b.received.take()).replyTo();
    assertThat(replyTo.path().address().hasLocalScope()).isTrue();

    replyTo.tell(replies(1, 0));
    assertThat(idOf(a.received.take())).isEqualTo(1);
    assertThat(b.links.probe(a.address)).contains(true);

    a.resultOf(a.loops.close());
    await(() -> !b.links.probe(a.address).orElse(false));
    replyTo.tell(replies(2, 0));
    assertThat(idOf(a.received.take())).isEqualTo(2);
  }

  @Test
  void aLinkThatIsClosedForItsSilenceIsOpenedAgain() {
    LinkedSystem a = start(PATIENT + "flotilla.remoting.silence-timeout = 2 s");
    LinkedSystem b = start(PATIENT);
    sendUntilItArrives(a, b, 1);

    await(() -> !a.links.maybeSend(b.address, "/user/nothing", replies(0, 0)));

    sendUntilItArrives(a, b, 2);
  }

  @Test
  void aLinkThatIsReportedAsMissingIsTriedWithoutAnotherMessage() {
    LinkedSystem a = start(PATIENT);
    LinkedSystem b = start(PATIENT + "flotilla.remoting.silence-timeout = 2 s");
    a.sendByLink(b.address, replies(1, 0));

    await(() -> a.links.probe(b.address).equals(Optional.of(false)));
    await(() -> a.links.probe(b.address).equals(Optional.of(true)));
  }

  /** A link may close while it still has the message. */
  private static void sendUntilItArrives(LinkedSystem from, LinkedSystem to, long id) {
    await(() -> {
      from.sendByLink(to.address, replies(id, 0));
      return to.received.stream().anyMatch(message -> idOf(message) == id);
    });
  }

  @Test
  void aLinkThatStopsAnsweringIsLeftUntilItAnswersAgain() throws IOException {
    LinkedSystem node = start("");
    Socket other = connect(node, new Frame.Hello(CLUSTER, played, node.address));
    await(() -> write(other, new Frame.Pong()) && node.links.maybeSend(played, EAR, replies(1, 0)));

    await(() -> !node.links.maybeSend(played, EAR, replies(1, 0)) && node.links.probe(played).equals(Optional.of(false)));

    await(() -> write(other, new Frame.Pong()) && node.links.maybeSend(played, EAR, replies(1, 0)));
  }

  @Test
  void aLinkIsLeftIfTheOtherNodeSendsButReceivesNothing() throws IOException {
    LinkedSystem node = start(PATIENT);
    Socket other = connect(node, new Frame.Hello(CLUSTER, played, node.address));
    node.sendByLink(played, replies(1, 0));

    assertThat(write(other, (int) Duration.ofMinutes(5).toMillis(), new Frame.Ping())).isTrue();

    await(() -> !node.links.maybeSend(played, EAR, replies(1, 0)));
    assertThat(write(other, new Frame.Pong())).isTrue();
    node.sendByLink(played, replies(1, 0));
  }

  @Test
  void aNodeThatDoesNotReadFillsOnlyABoundedQueue() throws IOException {
    LinkedSystem node = start(PATIENT);
    connect(node, new Frame.Hello(CLUSTER, played, node.address));
    node.sendByLink(played, replies(0, 0));

    long takenMiB = IntStream.range(0, 200).filter(_ -> node.links.maybeSend(played, EAR, replies(0, 1 << 20))).count();

    assertThat(takenMiB).as("the queue, one write and the kernel's buffers").isBetween(3L, 40L);
  }

  @Test
  void anythingUnexpectedClosesTheLinkWithOneLineInTheLog() throws IOException {
    LinkedSystem node = start(PATIENT);
    Frame hello = new Frame.Hello(CLUSTER, played, node.address);
    byte[] unstamped = KryoSerializer.of(node.system).toBinary(replies(1, 0));

    assertRefused(connect(node, new Frame.Hello(5, played, node.address)), "belongs to cluster 0000000000000005");
    assertRefused(connect(node, new Frame.Hello(CLUSTER, played, "other\u001b:1")), "to other\\u001b:1, but this node is");
    assertRefused(connect(node, new Frame.Ping()), "the first frame must be a hello");
    assertRefused(connect(node, hello, hello), "only the first frame may be a hello");
    assertRefused(connect(node, hello, new Frame.Message(EAR, ByteBuffer.wrap(unstamped))), "another stamp");
    assertRefused(connect(node, hello, new Frame.Message("0" + EAR, ByteBuffer.wrap(unstamped))), "must be a path");
    assertRefused(connect(node, hello, new Frame.Message(EAR, ByteBuffer.wrap(new byte[] {-1, 127}))), "unregistered class");
    Socket browser = connect(node);
    browser.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".repeat(100).getBytes(StandardCharsets.US_ASCII));
    assertRefused(browser, "must be 1 to 1024");
    assertThat(node.received).isEmpty();
  }

  @Test
  void withTheLocalCertificateOnlyTheHandshakeIsEncrypted(@TempDir Path folder) throws IOException, InterruptedException {
    Path file = folder.resolve(LocalCertificate.FILE);
    LocalCertificate.create(file);
    TlsSettings local = new TlsSettings(file.toString(), file.toString(), file.toString(), true);
    LinkedSystem a = start(PATIENT + tls(local));
    LinkedSystem b = start(PATIENT + tls(local));
    a.sendByLink(b.address, replies(1, 1 << 20));
    assertThat(idOf(b.received.take())).isEqualTo(1);
    b.sendByLink(a.address, replies(2, 1 << 20));
    assertThat(idOf(a.received.take())).isEqualTo(2);

    Frame hello = new Frame.Hello(CLUSTER, played, b.address);
    assertRefused(connect(b, hello), "does not use TLS");
    try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), b.linkPort())) {
      plain.setSoTimeout((int) PATIENCE.toMillis());
      assertThat(NodeSockets.ofClient(new TlsFiles(local), plain, "127.0.0.1")).isSameAs(plain);
      assertThat(write(plain, hello)).isTrue();
      b.sendByLink(played, replies(3, 0));
    }
  }

  @Test
  void withTlsOnlyNodesGetALink(@TempDir Path folder) throws IOException, InterruptedException {
    Authority authority = Authority.create(folder);
    LinkedSystem a = start(PATIENT + tls(authority.issue("a", "flotilla-node")));
    LinkedSystem b = start(PATIENT + tls(authority.issue("b", "flotilla-node")));
    a.sendByLink(b.address, replies(1, 1 << 20));
    assertThat(idOf(b.received.take())).isEqualTo(1);

    Frame hello = new Frame.Hello(CLUSTER, played, b.address);
    assertRefused(connect(b, hello), "does not use TLS");
    Logger refusals = (Logger) LoggerFactory.getLogger(Refusals.class); // Other tests use it at the same time.
    refusals.setLevel(Level.WARN);
    refusals.addAppender(log);
    open.add(() -> refusals.detachAppender(log));
    try (Socket client = new TlsFiles(authority.issue("carol", "client")).context().getSocketFactory()
        .createSocket("localhost", b.linkPort())) {
      client.setSoTimeout((int) PATIENCE.toMillis()); // The write waits for the handshake.
      boolean _ = write(client, hello);
      awaitEnd(client);
      assertThat(lines()).filteredOn(line -> line.contains("CN=carol")).singleElement().asString()
          .contains("at 127.0.0.1", "is not a node");
    }
    assertThat(b.links.maybeSend(played, EAR, replies(1, 0))).isFalse();
  }

  private static String tls(TlsSettings files) {
    return "flotilla.remoting.tls { certificate = \"%s\", key = \"%s\", ca = \"%s\" }"
        .formatted(files.certificate(), files.key(), files.authorities());
  }

  private static void awaitEnd(Socket socket) {
    try {
      socket.setSoTimeout((int) PATIENCE.toMillis());
      socket.getInputStream().readAllBytes();
    } catch (SocketTimeoutException timeout) {
      throw new AssertionError("the link is still open", timeout);
    } catch (IOException _) {
      // A reset or an alert of TLS ends it too.
    }
  }

  private void assertRefused(Socket socket, String reason) {
    awaitEnd(socket);
    await(() -> !lines().isEmpty());
    assertThat(lines()).singleElement().asString().contains("Closed the link", reason);
    log.list.clear();
  }

  private List<String> lines() {
    synchronized (log) {
      return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
  }

  private LinkedSystem start(String settings) {
    LinkedSystem node = new LinkedSystem(settings);
    open.add(node);
    return node;
  }

  private Socket connect(LinkedSystem node, Frame... frames) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.linkPort());
    open.add(socket);
    assertThat(write(socket, frames)).isTrue();
    return socket;
  }

  private static boolean write(Socket socket, Frame... frames) {
    return write(socket, 0, frames);
  }

  private static boolean write(Socket socket, int silenceMillis, Frame... frames) {
    ByteBuf bytes = Unpooled.buffer();
    List.of(frames).forEach(frame -> Frames.write(frame, silenceMillis, bytes));
    try {
      socket.getOutputStream().write(ByteBufUtil.getBytes(bytes));
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private static Replies replies(long id, int bytes) {
    return new Replies(List.of(new Reply.Answered(id, new byte[bytes])));
  }

  private static long idOf(Object message) {
    return ((Replies) message).replies().getFirst().requestId();
  }
}
