package io.flotilla.zookeeper.gateway;

import io.flotilla.zookeeper.tree.Run;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeReply;
import io.flotilla.zookeeper.wire.Opcode;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Turns the request batches of one connection into commands. In a mixed batch, the writes, deletes and simple reads after a write
 * travel with it. Otherwise each change between these kinds would cost a round.
 */
final class WriteCalls {
  /** A {@code setData} in a {@code multi} has at least 23 bytes, and its result has 77. */
  private static final int MULTI_GROWTH = 4;
  /** Each replica computes and keeps the answers of the reads, so they must be small. */
  private static final int BYTES_PER_READ = 4 * 1024;
  private static final int MAX_READ_BYTES = 64 * 1024;
  /** The tree keeps 8 MiB of answers for batches that are sent again. Reads must not displace those that are still needed. */
  private static final int MAX_READ_BYTES_IN_FLIGHT = 1 << 20;

  private final GatewayContext gateway;
  private final Connection connection;
  private final RequestQueue requests;
  private final HeldAnswers memory;
  private long lastNumber;
  /** Falls when a mixed batch ends early. Otherwise the requests of a pipeline would enter the log again after each large read. */
  private int maxMixedRequests = RequestQueue.MAX_RUN_REQUESTS;

  /** Gets the outcome of a command with so many requests. A reply may answer another number of the waiting requests. */
  interface Handler {
    void onOutcome(int requestCount, TreeOutcome outcome);
  }

  WriteCalls(GatewayContext gateway, Connection connection, RequestQueue requests, HeldAnswers memory) {
    this.gateway = gateway;
    this.connection = connection;
    this.requests = requests;
    this.memory = memory;
  }

  /** Unlike a read, a write cannot drop its answer. The room of a request also covers its answer, except for a {@code multi}. */
  long multiBytesOf(List<Waiting> batch) {
    long bytes = 0;
    for (Waiting request : batch) {
      bytes += request.operation().opcode() == Opcode.MULTI.number() ? (long) MULTI_GROWTH * request.frameBytes() : 0;
    }
    return Math.min(bytes, gateway.settings.maxAnswerBytes());
  }

  private static int readBytesOf(List<Waiting> batch) {
    int bytes = 0;
    for (Waiting request : batch) {
      bytes += request.kind() == Waiting.Kind.READ ? BYTES_PER_READ : 0;
    }
    return Math.min(bytes, MAX_READ_BYTES);
  }

  /** The first request must be a write. It never waits for the room of the requests that could join it. */
  List<Waiting> nextBatch() {
    List<Waiting> plain = requests.nextRun();
    if (connection.isClientGone()) {
      return plain;
    }
    List<Waiting> mixed = requests.nextMixedRun(maxMixedRequests);
    boolean fits = gateway.mixedReadBytes + readBytesOf(mixed) <= MAX_READ_BYTES_IN_FLIGHT;
    return mixed.size() > plain.size() && fits && memory.tryReserve(multiBytesOf(mixed) + readBytesOf(mixed)) ? mixed : plain;
  }

  void send(List<Waiting> batch, Run run, Handler handler) {
    lastNumber++;
    maxMixedRequests = Math.min(2 * maxMixedRequests, RequestQueue.MAX_RUN_REQUESTS);
    if (countOfFirstKind(batch) == batch.size()) {
      sendPlain(batch.getFirst().kind(), run, outcome -> handler.onOutcome(batch.size(), outcome));
    } else {
      TreeCommand mixed = new TreeCommand.WriteAndRead(writeOf(run), readBytesOf(batch));
      gateway.mixedReadBytes += readBytesOf(batch);
      sendInWave(mixed, false, outcome -> onMixedOutcome(batch, run, outcome, handler));
    }
  }

  private void onMixedOutcome(List<Waiting> batch, Run run, TreeOutcome outcome, Handler handler) {
    gateway.mixedReadBytes -= readBytesOf(batch);
    if (outcome instanceof TreeOutcome.Full && connection.isOpen()) {
      sendFirstKindAlone(batch, run, handler);
      return;
    }
    if (outcome instanceof TreeOutcome.Replied(TreeReply.Answers(var answers)) && answers.size() < batch.size()) {
      maxMixedRequests = answers.size();
    }
    handler.onOutcome(batch.size(), outcome);
  }

  /** A full group refuses a mixed batch, but may accept its first requests, if they delete. */
  private void sendFirstKindAlone(List<Waiting> batch, Run run, Handler handler) {
    int count = countOfFirstKind(batch);
    maxMixedRequests = count;
    Run plain = new Run(run.attachment(), run.caller(), run.maxAnswerBytes(), run.operations().subList(0, count));
    sendPlain(batch.getFirst().kind(), plain, outcome -> handler.onOutcome(count, outcome));
  }

  private static int countOfFirstKind(List<Waiting> batch) {
    int count = 1;
    while (count < batch.size() && batch.get(count).kind() == batch.getFirst().kind()) {
      count++;
    }
    return count;
  }

  private void sendPlain(Waiting.Kind kind, Run run, Consumer<TreeOutcome> handler) {
    TreeCommand command = kind == Waiting.Kind.CLOSE ? new TreeCommand.Close(run.attachment()) : writeOf(run);
    sendInWave(command, kind != Waiting.Kind.WRITE, handler);
  }

  private TreeCommand.Write writeOf(Run run) {
    return new TreeCommand.Write(run, lastNumber, gateway.wallClock.millis(), gateway.settings.containerDelay().toMillis());
  }

  private void sendInWave(TreeCommand command, boolean reclaims, Consumer<TreeOutcome> handler) {
    long wave = gateway.writeBatcher.join();
    TreeCommand sent = reclaims || !gateway.settings.enforcesQuotas() ? command : withinQuotas(command);
    gateway.tree.send(sent, reclaims, connection.patience(), outcome -> {
      gateway.writeBatcher.onReply(wave);
      handler.accept(outcome);
    });
  }

  private TreeCommand withinQuotas(TreeCommand bare) {
    boolean isLegacy = gateway.settings.hasLegacyErrors();
    return bare instanceof TreeCommand.WriteAndRead(var write, int maxReadBytes)
        ? new TreeCommand.WriteWithinQuotas(write, Optional.of(maxReadBytes), isLegacy)
        : new TreeCommand.WriteWithinQuotas((TreeCommand.Write) bare, Optional.empty(), isLegacy);
  }
}
