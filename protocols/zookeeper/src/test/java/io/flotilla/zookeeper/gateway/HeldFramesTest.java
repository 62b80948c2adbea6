package io.flotilla.zookeeper.gateway;

import static io.flotilla.zookeeper.gateway.LocalGateway.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.traffic.RequestMonitor;
import io.flotilla.traffic.ServedRequest;
import io.flotilla.traffic.Usage;
import io.flotilla.zookeeper.gateway.LocalGateway.Client;
import io.flotilla.zookeeper.wire.Bodies;
import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Opcode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetSASLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.junit.jupiter.api.Test;

/** The memory of frames that wait for a renewal, and their reports. */
class HeldFramesTest {
  private final LocalGateway gateway = new LocalGateway();

  @Test
  void largeAnswersWaitForRoomWhileSmallOnesPass() {
    gateway.connect().call(Opcode.CREATE, new CreateRequest("/large", new byte[1_000_000], Bodies.OPEN, 0));
    List<Client> readers = Stream.generate(gateway::connect).limit(10).toList();
    gateway.nanos += TIMEOUT.toNanos() / 2;
    readers.forEach(reader -> reader.call(Opcode.GET_DATA, new GetDataRequest("/large", false)));
    Client renewed = gateway.connect();

    renewed.call(Opcode.GET_DATA, new GetDataRequest("/large", false));
    assertThat(renewed.frames).as("only the answer to the handshake").hasSize(1);
    assertThat(gateway.connect().call(Opcode.EXISTS, new GetDataRequest("/large", false))).hasSize(2);

    gateway.context.renewals.onTick();
    gateway.runTasks();
    assertThat(Stream.concat(readers.stream(), Stream.of(renewed))).allMatch(client -> client.frames.getLast().length > 1_000_000);
  }

  @Test
  void aMultiWaitsForTheRoomOfItsAnswer() {
    Client writer = gateway.connect();
    writer.call(Opcode.CREATE, new CreateRequest("/large", new byte[1_000_000], Bodies.OPEN, 0));
    List<Client> readers = Stream.generate(gateway::connect).limit(4).toList();
    gateway.nanos += TIMEOUT.toNanos() / 2;
    readers.forEach(reader -> reader.call(Opcode.GET_DATA, new GetDataRequest("/large", false)));
    Client renewed = gateway.connect();
    var part = new Bodies.Part(Opcode.SET_DATA, new SetDataRequest("/", null, -1));

    assertThat(renewed.call(Opcode.MULTI, Bodies.multi(Stream.generate(() -> part).limit(5_000).toList()))).hasSize(1);
    readers.getFirst().connection.onClosed();
    gateway.runTasks();
    assertThat(renewed.frames).hasSize(2);
  }

  @Test
  void theConnectionThatHoldsTheMostEventsIsClosed() {
    Client hoarder = gateway.connect();
    hoarder.call(Opcode.ADD_WATCH, new AddWatchRequest("/0", 1));
    List<Client> others = List.of(gateway.connect(), gateway.connect());
    others.getFirst().call(Opcode.ADD_WATCH, new AddWatchRequest("/1", 1));
    others.getLast().call(Opcode.ADD_WATCH, new AddWatchRequest("/2", 1));
    Stream.of("/0", "/1", "/2").forEach(path -> gateway.connect().call(Opcode.CREATE, new CreateRequest(path, null, Bodies.OPEN, 0)));
    gateway.publish();
    Client modest = gateway.connect();
    modest.call(Opcode.ADD_WATCH, new AddWatchRequest("/small", 0));
    gateway.nanos += TIMEOUT.toNanos() / 2;
    Client writer = gateway.connect();
    writer.call(Opcode.CREATE, new CreateRequest("/small", null, Bodies.OPEN, 0));

    for (int event = 0; event < 3; event++) {
      writer.call(Opcode.CREATE, new CreateRequest("/" + event + "/" + "p".repeat(900_000 - 100_000 * event), null, Bodies.OPEN, 0));
      gateway.publish();
    }

    assertThat(others).allMatch(other -> other.closeReason.isEmpty());
    assertThat(hoarder.closeReason).contains(CloseReason.SLOW_READER);
    assertThat(modest.call(Opcode.PING, new byte[0])).hasSize(2);
    gateway.context.renewals.onTick();
    gateway.runTasks();
    assertThat(modest.frames).hasSize(4);
  }

  @Test
  void aLargeAnswerIsAssembledFromPieces() {
    Client client = gateway.connect();
    Stream.of("/a", "/b").forEach(path -> client.call(Opcode.CREATE, new CreateRequest(path + "x".repeat(600_000), null, Bodies.OPEN, 0)));

    assertThat(client.call(Opcode.GET_CHILDREN, new GetDataRequest("/", false)).getLast().length).isGreaterThan(1_200_000);
    assertThat(client.closeReason).isEmpty();
  }

  @Test
  void aWriteDoesNotWaitForTheRoomOfTheReadsBehindIt() {
    gateway.connect().call(Opcode.CREATE, new CreateRequest("/large", new byte[1_000_000], Bodies.OPEN, 0));
    List<Client> readers = Stream.generate(gateway::connect).limit(10).toList();
    gateway.nanos += TIMEOUT.toNanos() / 2;
    readers.forEach(reader -> reader.call(Opcode.GET_DATA, new GetDataRequest("/large", false)));

    assertThat(gateway.connect().createAndRead(20)).hasSize(21).containsOnly(ErrorCode.OK.number());
  }

  @Test
  void requestsAndEventsAreReportedOnceWithoutSecrets() {
    byte[] secret = "secret:secret".getBytes(StandardCharsets.UTF_8);
    Client client = gateway.connect();
    client.call(Opcode.AUTH, new AuthPacket(0, "digest", secret));
    client.call(Opcode.EXISTS, new GetDataRequest("/a", true));
    client.call(Opcode.MULTI, Bodies.multi(List.of(new Bodies.Part(Opcode.CREATE, new CreateRequest("/a", secret, Bodies.OPEN, 0)))));
    gateway.context.feed.maybeAsk();
    gateway.runTasks();
    client.call(Opcode.PING, new byte[0]);
    client.call(Opcode.SET_ACL, secret);
    client.call(Opcode.SASL, new GetSASLRequest(secret));

    assertThat(reports()).containsExactly("TIMED connect [] OK", "TIMED auth [] OK", "TIMED exists [/a] NO_NODE",
        "TIMED multi [/a] OK", "STREAMED notification [/a] ", "WAITING ping [] OK", "TIMED setACL [] MARSHALLING_ERROR",
        "TIMED sasl [] AUTH_FAILED");
    assertThat(gateway.served.toString()).doesNotContain("secret");
    assertThat(gateway.served.stream().mapToLong(ServedRequest::responseBytes).sum())
        .isEqualTo(client.frames.stream().mapToLong(frame -> frame.length).sum());
  }

  @Test
  void eachPathOfAMultiCountsForItsOwnPrefix() {
    Client client = gateway.connect();
    client.call(Opcode.MULTI, Bodies.multi(Stream.of("/a", "/b")
        .map(path -> new Bodies.Part(Opcode.CREATE, new CreateRequest(path, new byte[1], Bodies.OPEN, 0))).toList()));
    client.call(Opcode.MULTI_READ, Bodies.multi(Stream.of("/b", "/c")
        .map(path -> new Bodies.Part(Opcode.GET_DATA, new GetDataRequest(path, false))).toList()));
    client.call(Opcode.MULTI, new byte[20]);
    RequestMonitor monitor = new RequestMonitor(Duration.ZERO, () -> 0);
    gateway.served.forEach(monitor::onServed);

    assertThat(monitor.lastMinute().rows()).filteredOn(row -> row.dimension() == Usage.Dimension.PREFIX)
        .map(row -> row.name() + " " + row.requests()).containsExactlyInAnyOrder("/a 1", "/b 2", "/c 1");
  }

  @Test
  void requestsWithoutAnAnswerAreReportedWhenTheirConnectionEnds() {
    Client client = gateway.connect();
    gateway.served.clear();
    gateway.nanos += TIMEOUT.toNanos() / 2;
    client.call(Opcode.GET_DATA, new GetDataRequest("/held", false));
    client.connection.onFrames(List.of(Client.frameOf(Opcode.SET_DATA, Bodies.of(new SetDataRequest("/sent", null, -1)))));
    gateway.nanos += 7;
    client.connection.close(CloseReason.NO_ANSWER);
    client.connection.onClosed();
    gateway.runTasks();

    assertThat(reports()).containsExactlyInAnyOrder("TIMED getData [/held] NO_ANSWER", "TIMED setData [/sent] NO_ANSWER");
    assertThat(gateway.served).map(ServedRequest::durationNanos).containsOnly(7L);
  }

  private Stream<String> reports() {
    return gateway.served.stream().map(each -> "%s %s [%s] %s".formatted(each.kind(), each.operation(), each.key(), each.status()));
  }
}
