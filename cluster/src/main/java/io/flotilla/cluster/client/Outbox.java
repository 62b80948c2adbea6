package io.flotilla.cluster.client;

import io.flotilla.cluster.NodeActors;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** Collects the requests for one replica and sends them as one message, because a message costs more than an operation in it. */
final class Outbox {
  private static final int MAX_BATCH_BYTES = 128 * 1024; // Fits into an ordinary frame, and does not delay the first request for long.

  private final NodeActors actors;
  private final String address;
  private final String groupId;
  private final ActorRef<Replies> replyTo;
  private List<Request> batch = new ArrayList<>();
  private int batchBytes;

  Outbox(NodeActors actors, String address, String groupId, ActorRef<Replies> replyTo) {
    this.actors = actors;
    this.address = address;
    this.groupId = groupId;
    this.replyTo = replyTo;
  }

  /** Whether a request of this size is sent alone, on the lane for large messages. */
  static boolean isLarge(int sizeBytes) {
    return sizeBytes > MAX_BATCH_BYTES;
  }

  void add(Request request, int sizeBytes) {
    if (isLarge(sizeBytes)) {
      actors.bulk(address, groupId).tell(new Requests(List.of(request), replyTo));
      return;
    }
    if (batchBytes + sizeBytes > MAX_BATCH_BYTES) {
      flush();
    }
    batch.add(request);
    batchBytes += sizeBytes;
  }

  void flush() {
    if (!batch.isEmpty()) {
      actors.sendToReplica(address, groupId, new Requests(batch, replyTo));
      batch = new ArrayList<>();
      batchBytes = 0;
    }
  }
}
