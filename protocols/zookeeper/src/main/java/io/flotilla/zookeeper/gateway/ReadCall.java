package io.flotilla.zookeeper.gateway;

import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.zookeeper.tree.Answer;
import io.flotilla.zookeeper.tree.Run;
import io.flotilla.zookeeper.tree.TreeQuery;
import io.flotilla.zookeeper.tree.TreeReply;
import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Opcode;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Gets the answers to a request batch of reads. Their size is unknown until they arrive. If the node has no room for them, they are
 * dropped, and asked for again when there is room.
 *
 * @param handler runs at most once. It may get the answers to only the first requests
 */
record ReadCall(GatewayContext gateway, Run run, Duration limit, HeldAnswers memory, Consumer<TreeOutcome> handler) {
  /** The frame of an event that {@code setWatches} finds to be missed, without its path. */
  private static final int MISSED_EVENT_BYTES = 64;

  void send() {
    if (!memory.isClosed()) {
      gateway.tree.ask(new TreeQuery.Read(run), kind(), limit, this::onOutcome);
    }
  }

  /**
   * A local read sees all that this node has seen: the session's writes, its events, and its handshake. The handshake is a command, so
   * it follows all that the client has seen at other nodes. Renewals are commands too, which bounds the age of the data.
   */
  private Kind kind() {
    return gateway.settings.hasLocalReads() && !hasSync() ? Kind.UNCONFIRMED_QUERY : Kind.QUERY;
  }

  private boolean hasSync() {
    for (Run.Operation operation : run.operations()) {
      if (operation.opcode() == Opcode.SYNC.number()) {
        return true;
      }
    }
    return false;
  }

  /** The gateway has decoded each request. So the tree's {@code MarshallingError} means that an answer does not fit into a message. */
  private void onOutcome(TreeOutcome outcome) {
    if (!(outcome instanceof TreeOutcome.Replied(TreeReply.Answers(var all)))) {
      handler.accept(outcome);
      return;
    }
    List<Answer> answers = all.stream().takeWhile(answer -> answer.error() != ErrorCode.MARSHALLING_ERROR).toList();
    if (answers.isEmpty()) {
      gateway.largeReads.add(this);
    } else if (memory.reserve(sizeOf(answers), this::send)) {
      complete(answers);
    }
  }

  void complete(List<Answer> answers) {
    handler.accept(new TreeOutcome.Replied(new TreeReply.Answers(answers)));
  }

  static long sizeOf(List<Answer> answers) {
    long bytes = 0;
    for (Answer answer : answers) {
      bytes += answer.sizeBytes();
      for (Answer.WatchOutcome watch : answer.watches()) {
        bytes += watch.missedEvent().isPresent() ? MISSED_EVENT_BYTES : 0;
      }
    }
    return bytes;
  }
}
