package io.flotilla.zookeeper.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.port.budget.FairBudget;
import io.flotilla.port.budget.User;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InboxTest {
  private static final int MAX_FRAME_BYTES = 20_000;
  private static final int ROOM_BYTES = 4 * MAX_FRAME_BYTES;

  private final FairBudget room = new FairBudget(ROOM_BYTES, Inbox.ALLOWANCE_BYTES, () -> 0);
  private final ReadSizes readSizes = new ReadSizes(ROOM_BYTES / 4);

  /** A client that sends its frames in random pieces, and a gateway that answers them at random times. */
  private final class Client {
    final Inbox inbox = newInbox(room);
    final List<byte[]> sent = new ArrayList<>(List.of(new byte[45]));
    final List<byte[]> received = new ArrayList<>();
    final Deque<byte[]> unanswered = new ArrayDeque<>();
    final ByteBuffer wire;

    Client(Random random) {
      for (int i = 0; i < 40; i++) {
        sent.add(new byte[random.nextInt(random.nextInt(4) == 0 ? MAX_FRAME_BYTES + 1 : 50)]);
        random.nextBytes(sent.getLast());
      }
      wire = wireOf(sent);
    }

    void step(Random random) {
      if (!unanswered.isEmpty() && random.nextInt(3) == 0) {
        inbox.onAnswered(1, unanswered.removeFirst().length);
      }
      int readable = inbox.isPaused() ? 0 : Math.min(wire.remaining(), Math.min(8_000, readSizes.nextReadBytes()));
      byte[] piece = new byte[random.nextInt(1 + (random.nextBoolean() ? readable : Math.min(readable, 3)))];
      wire.get(piece);
      List<byte[]> frames = inbox.add(ByteBuffer.wrap(piece));
      received.addAll(frames);
      unanswered.addAll(frames);
    }

    boolean isDone() {
      return received.size() == sent.size() && unanswered.isEmpty();
    }
  }

  @Test
  void allFramesArriveInBoundedMemoryHoweverTheBytesAreCut() {
    int clientCount = 30;
    long boundBytes = 2L * ROOM_BYTES + 2 * MAX_FRAME_BYTES + clientCount * 3L * Inbox.SMALL_FRAME_BYTES;
    for (int seed = 1; seed <= 30; seed++) {
      Random random = new Random(seed);
      List<Client> clients = Stream.generate(() -> new Client(random)).limit(clientCount).toList();
      long mostBytes = 0;
      for (int step = 0; step < 1_000_000 && !clients.stream().allMatch(Client::isDone); step++) {
        clients.get(random.nextInt(clientCount)).step(random);
        mostBytes = Math.max(mostBytes, usedBytes());
      }
      for (Client client : clients) {
        assertThat(wireOf(client.received).equals(wireOf(client.sent))).as("seed %d", seed).isTrue();
      }
      assertThat(mostBytes).as("seed %d", seed).isBetween((long) ROOM_BYTES, boundBytes);
      assertThat(usedBytes()).as("seed %d", seed).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({"-1, true", "-2147483648, true", "20001, true", "20000, false", "0, false"})
  void aLengthMustBeWithinTheLimit(int length, boolean isRefused) {
    Inbox inbox = afterHandshake(room);

    inbox.add(lengthOf(length));

    assertThat(inbox.refusedLength().isPresent()).isEqualTo(isRefused);
  }

  @Test
  void aConnectionWithoutAHandshakeTakesNoRoom() {
    Inbox inbox = newInbox(room);

    inbox.add(lengthOf(MAX_FRAME_BYTES));

    assertThat(inbox.refusedLength()).hasValue(MAX_FRAME_BYTES);
    assertThat(usedBytes()).isZero();
  }

  @Test
  void aThousandFramesWithoutAnAnswerPauseTheConnection() {
    Inbox inbox = afterHandshake(new FairBudget(Integer.MAX_VALUE, 0, () -> 0));

    assertThat(inbox.add(wireOf(IntStream.range(0, 1_005).mapToObj(_ -> new byte[8]).toList()))).hasSize(1_000);
    assertThat(inbox.isPaused()).isTrue();
    inbox.onAnswered(2, 16);
    assertThat(inbox.resume()).hasSize(2);
    inbox.onAnswered(10, 80);
    assertThat(inbox.resume()).hasSize(3);
    assertThat(inbox.isPaused()).isFalse();
  }

  @Test
  void aLengthAloneKeepsNoFrameOut() {
    Stream.generate(() -> afterHandshake(room)).limit(100).forEach(inbox -> inbox.add(lengthOf(MAX_FRAME_BYTES)));

    assertThat(afterHandshake(room).add(wireOf(List.of(new byte[MAX_FRAME_BYTES])))).hasSize(1);
  }

  @Test
  void stalledLargeFramesKeepOutOnlyOtherLargeFrames() {
    List<Inbox> stalled = Stream.generate(() -> afterHandshake(room)).limit(3).toList();
    stalled.forEach(inbox -> inbox.add(wireOf(List.of(new byte[MAX_FRAME_BYTES])).limit(MAX_FRAME_BYTES)));
    Inbox large = afterHandshake(room);
    Inbox small = afterHandshake(room);

    assertThat(large.add(wireOf(List.of(new byte[5_000])))).isEmpty();
    assertThat(small.add(wireOf(List.of(new byte[Inbox.SMALL_FRAME_BYTES])))).hasSize(1);
    stalled.getFirst().close();
    assertThat(large.resume()).hasSize(1);

    Stream.concat(stalled.stream(), Stream.of(large, small)).forEach(Inbox::close);
    assertThat(usedBytes()).isZero();
  }

  private long usedBytes() {
    return room.heldBytes() + readSizes.unparsedBytes();
  }

  private Inbox newInbox(FairBudget shared) {
    return new Inbox(shared.newAccount(User.UNCHECKED).newShare(), readSizes, MAX_FRAME_BYTES, () -> {});
  }

  private Inbox afterHandshake(FairBudget shared) {
    Inbox inbox = newInbox(shared);
    assertThat(inbox.add(wireOf(List.of(new byte[45])))).hasSize(1);
    inbox.onAnswered(1, 45);
    return inbox;
  }

  private static ByteBuffer lengthOf(int length) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(length).flip();
  }

  private static ByteBuffer wireOf(List<byte[]> frames) {
    ByteBuffer wire = ByteBuffer.allocate(frames.stream().mapToInt(frame -> Integer.BYTES + frame.length).sum());
    frames.forEach(frame -> wire.putInt(frame.length).put(frame));
    return wire.flip();
  }
}
