package io.flotilla.zookeeper.gateway;

import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.zookeeper.tree.Answer;
import io.flotilla.zookeeper.tree.TreeQuery;
import io.flotilla.zookeeper.tree.TreeReply;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Puts answers together that do not fit into a message. It fetches one at a time, so a replica keeps at most one for each gateway.
 * The request batch is in progress meanwhile, so its events wait as for any other answer.
 */
final class LargeReads {
  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

  private final TreeCalls tree;
  private final RandomGenerator random;
  private final int maxAnswerBytes;
  private final Deque<Assembly> queue = new ArrayDeque<>();
  private boolean isAsking;

  LargeReads(TreeCalls tree, RandomGenerator random, int maxAnswerBytes) {
    this.tree = tree;
    this.random = random;
    this.maxAnswerBytes = maxAnswerBytes;
  }

  /** Answers the first request of the call. */
  void add(ReadCall call) {
    queue.addLast(new Assembly(call, random.nextLong()));
    proceed();
  }

  /** Also called at each tick, which repeats the query that a busy replica has refused. */
  void proceed() {
    queue.removeIf(assembly -> assembly.call.memory().isClosed());
    if (!isAsking && !queue.isEmpty() && !queue.getFirst().call.memory().isWaiting()) {
      isAsking = true;
      queue.getFirst().ask();
    }
  }

  private final class Assembly {
    private final ReadCall call;
    private final long token;
    private ByteBuffer body = NOTHING;
    private long zxid;

    Assembly(ReadCall call, long token) {
      this.call = call;
      this.token = token;
    }

    /** A piece needs no confirmation, because it sees at least the state of the read that did not fit. */
    void ask() {
      var query = new TreeQuery.ReadPiece(call.run().first(maxAnswerBytes), token, body.position(), call.run().maxAnswerBytes());
      tree.ask(query, Kind.UNCONFIRMED_QUERY, call.limit(), this::onOutcome);
    }

    private void onOutcome(TreeOutcome outcome) {
      isAsking = false;
      switch (outcome) {
        case TreeOutcome.Replied(TreeReply.Busy _) -> {
          return;
        }
        case TreeOutcome.Replied(TreeReply.Piece piece) -> onPiece(piece);
        case TreeOutcome.Replied _, TreeOutcome.Full _, TreeOutcome.Unknown _ -> {
          queue.remove(this);
          call.handler().accept(outcome);
        }
      }
      proceed();
    }

    private void onPiece(TreeReply.Piece piece) {
      Answer part = piece.part();
      if (body.position() == 0) {
        if (!call.memory().reserve(piece.bodyBytes(), LargeReads.this::proceed)) {
          return;
        }
        body = ByteBuffer.allocate(piece.bodyBytes());
        zxid = part.zxid();
      } else if (part.zxid() != zxid) { // Another replica has the answer of another moment.
        body = NOTHING;
        return;
      }
      body.put(part.body());
      if (!body.hasRemaining()) {
        complete(part.withBody(body.array()));
      }
    }

    private void complete(Answer answer) {
      queue.remove(this);
      call.complete(List.of(answer));
    }
  }
}
