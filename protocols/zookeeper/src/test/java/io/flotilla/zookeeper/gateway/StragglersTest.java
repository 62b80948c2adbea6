package io.flotilla.zookeeper.gateway;

import static io.flotilla.zookeeper.gateway.LocalGateway.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.zookeeper.gateway.LocalGateway.Client;
import io.flotilla.zookeeper.wire.Bodies;
import io.flotilla.zookeeper.wire.Frames;
import io.flotilla.zookeeper.wire.Opcode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** More events than a node holds, for clients with recursive watches. The paths are long, so that few events are enough. */
class StragglersTest {
  private static final int PATH_BYTES = 20_000;
  /** Of the header, the type, the state and the path's length. */
  private static final int BEFORE_PATH_BYTES = Frames.ANSWER_HEADER_BYTES + 3 * Integer.BYTES;

  private final LocalGateway gateway = new LocalGateway();
  private final Client writer = gateway.connect();
  private final List<String> created = new ArrayList<>();

  @Test
  void eventsWaitInTheTreeUntilTheSessionIsRenewed() {
    Client watcher = watcher();
    gateway.nanos += TIMEOUT.toNanos() / 2;
    create(gateway.connect(), 500);
    gateway.publish();

    watcher.call(Opcode.PING, new byte[0]);
    gateway.context.renewals.onTick();
    gateway.runTasks();

    assertThat(eventsOf(watcher)).isEqualTo(created);
  }

  @Test
  void eventsLeaveWhileALaterAnswerWaitsForThem() {
    Client watcher = watcher();
    create(writer, 500);

    watcher.call(Opcode.EXISTS, new GetDataRequest("/", false));

    assertThat(eventsOf(watcher)).isEqualTo(created);
    assertThat(isEvent(watcher.frames.getLast())).isFalse();
  }

  @Test
  void onlyAClientThatDoesNotReadIsClosed() {
    Client deaf = watcher();
    Client slow = watcher();
    Client quick = watcher();
    deaf.readsAtOnce = false;
    slow.readsAtOnce = false;
    create(writer, 500);
    gateway.publish();
    assertThat(eventsOf(quick)).isEqualTo(created);
    slow.call(Opcode.EXISTS, new GetDataRequest("/", false));

    for (int round = 0; round < 20; round++) {
      gateway.nanos += TIMEOUT.toNanos() / 6;
      Stream.of(deaf, slow).forEach(client -> client.call(Opcode.PING, new byte[0]));
      gateway.context.renewals.onTick();
      slow.read();
      Stream.of(deaf, slow).forEach(client -> client.connection.onTick());
    }

    assertThat(deaf.closeReason).contains(CloseReason.SLOW_READER);
    assertThat(slow.closeReason).isEmpty();
    assertThat(eventsOf(slow)).isEqualTo(created);
  }

  @Test
  void aClientStaysWhileItReadsTheAnswersBeforeItsNextEvent() {
    Client slow = watcher();
    slow.readsAtOnce = false;
    slow.send(List.of(new byte[4 * ClientSocket.BUSY_BYTES]), 0, 0);
    create(writer, 1);
    gateway.publish();

    readForTwoTimeouts(slow, 100_000);
    assertThat(slow.closeReason).isEmpty();

    readForTwoTimeouts(slow, 0);
    assertThat(slow.closeReason).contains(CloseReason.SLOW_READER);
  }

  private void readForTwoTimeouts(Client client, int bytesPerRound) {
    for (int round = 0; round < 12; round++) {
      gateway.nanos += TIMEOUT.toNanos() / 6;
      client.call(Opcode.PING, new byte[0]);
      gateway.context.renewals.onTick();
      client.read(bytesPerRound);
      client.connection.onTick();
    }
  }

  @Test
  void aClientIsClosedIfTheTreeHasForgottenItsNextEvent() {
    Client late = watcher();
    late.readsAtOnce = false;
    for (int round = 0; round < 10; round++) {
      create(writer, 100);
      gateway.publish();
    }

    late.read();

    assertThat(late.closeReason).contains(CloseReason.SLOW_READER);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void atAnyPaceEachEventComesOnceInOrderAndBeforeTheAnswersThatSawIt(int seed) {
    Random random = new Random(seed);
    List<Client> watchers = Stream.generate(this::watcher).limit(4).toList();
    watchers.forEach(watcher -> watcher.readsAtOnce = false);
    while (created.size() < 600) {
      Client watcher = watchers.get(random.nextInt(watchers.size()));
      switch (random.nextInt(5)) {
        case 0 -> watcher.read();
        case 1 -> watcher.call(Opcode.EXISTS, new GetDataRequest("/", false));
        case 2 -> gateway.publish();
        default -> create(writer, 1 + random.nextInt(40));
      }
    }
    gateway.publish();

    for (Client watcher : watchers) {
      watcher.readsAtOnce = true;
      watcher.read();
      assertThat(eventsOf(watcher)).isEqualTo(created);
      assertThat(watcher.frames.stream().skip(1).map(frame -> ByteBuffer.wrap(frame).getLong(Integer.BYTES)).toList()).isSorted();
    }
  }

  private Client watcher() {
    Client watcher = gateway.connect();
    watcher.call(Opcode.ADD_WATCH, new AddWatchRequest("/", 1));
    return watcher;
  }

  /** Up to 30 znodes share a zxid, so positions lie inside zxids. */
  private void create(Client client, int count) {
    for (int left = count; left > 0; left -= 30) {
      List<Bodies.Part> parts = new ArrayList<>();
      while (parts.size() < Math.min(left, 30)) {
        created.add("/%04d".formatted(created.size()));
        parts.add(new Bodies.Part(Opcode.CREATE, new CreateRequest(created.getLast() + "p".repeat(PATH_BYTES), null, Bodies.OPEN, 0)));
      }
      client.call(Opcode.MULTI, Bodies.multi(parts));
    }
  }

  private static List<String> eventsOf(Client client) {
    return client.frames.stream().filter(StragglersTest::isEvent).map(frame -> new String(frame, BEFORE_PATH_BYTES, 5, UTF_8)).toList();
  }

  private static boolean isEvent(byte[] frame) {
    return ByteBuffer.wrap(frame).getInt() == Frames.EVENT_XID;
  }
}
