package io.flotilla.simulation.world;

import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.actor.RaftPeer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The network between the nodes. It delays, loses, duplicates and reorders messages as each link's conditions say, and links can be cut.
 * Messages are one-way, like those of actors. An answer to a message is a reply, and everything else is a request.
 */
public final class Network {
  /** Sees each message that is sent, with its encoded size. */
  public interface Counter {
    void onSent(Node from, Node to, Object message, int sizeBytes);
  }

  private record Link(Node from, Node to) {}

  private final World world;
  private final MessageCodec wire;
  private final RandomGenerator random;
  private final ActorRef<Object> somewhere;
  private final Map<Link, LinkConditions> special = new HashMap<>();
  private final Map<Link, NarrowLink> narrow = new HashMap<>();
  private final Set<Link> cut = new HashSet<>();
  private final Set<Node> disconnected = new HashSet<>();
  private LinkConditions conditions = LinkConditions.RELIABLE;
  private boolean encoding = true;
  private Counter counter = (_, _, _, _) -> { };
  private long messages;
  private long bytes;

  Network(World world, RandomGenerator random) {
    this.world = world;
    this.random = random;
    wire = new MessageCodec(world.kernel().system());
    somewhere = world.ref("somewhere", _ -> { });
  }

  // Conditions

  /** Sets the conditions of all links. */
  public void setConditions(LinkConditions everywhere) {
    conditions = everywhere;
    special.clear();
  }

  /** Sets the conditions of messages that {@code from} sends to {@code to}. */
  public void setConditions(Node from, Node to, LinkConditions there) {
    special.put(new Link(from, to), there);
  }

  /** Gives the link a bandwidth and a queue in this direction. Only encoded messages have a size. */
  public NarrowLink narrow(Node from, Node to, long bytesPerSecond, long maxQueuedBytes) {
    NarrowLink link = new NarrowLink(bytesPerSecond, maxQueuedBytes);
    narrow.put(new Link(from, to), link);
    world.event("narrow %s -> %s to %d bytes a second", from, to, bytesPerSecond);
    return link;
  }

  /** Cuts the link in this direction. Messages in transit are lost. */
  public void cut(Node from, Node to) {
    if (cut.add(new Link(from, to))) {
      world.event("cut %s -> %s", from, to);
    }
  }

  public void restoreLink(Node from, Node to) {
    if (cut.remove(new Link(from, to))) {
      world.event("repair %s -> %s", from, to);
    }
  }

  /** Cuts all links to and from the node. */
  public void disconnect(Node node) {
    if (disconnected.add(node)) {
      world.event("disconnect %s", node);
    }
  }

  public void reconnect(Node node) {
    if (disconnected.remove(node)) {
      world.event("reconnect %s", node);
    }
  }

  public boolean isConnected(Node node) {
    return !disconnected.contains(node);
  }

  /** Repairs all links. Their conditions stay. */
  public void heal() {
    cut.clear();
    disconnected.clear();
    world.event("heal the network");
  }

  /** Turns the encoding of messages on or off. Without it, the receiver gets the same object that was sent, and no bytes are counted. */
  public void encode(boolean on) {
    encoding = on;
  }

  // Counting

  /** Number of messages sent so far, including lost ones. */
  public long messages() {
    return messages;
  }

  /** Total size of these messages in bytes, encoded. */
  public long bytes() {
    return bytes;
  }

  public void countWith(Counter next) {
    counter = next;
  }

  // Traffic

  /** Sends a request to a service of another node. Replies to an address in the request return over this network. */
  public void send(Node from, Node to, String service, Object message) {
    int incarnation = from.incarnation();
    Optional<ActorRef<?>> asker = MessageCodec.replyTo(message);
    Object outgoing = asker.isPresent() ? MessageCodec.readdressed(message, somewhere) : message;
    send(from, to, service, isReply(message), outgoing, arrived -> to.deliver(service,
        asker.isPresent() ? MessageCodec.readdressed(arrived, to.returnPath(asker.get(), from, incarnation)) : arrived));
  }

  /** Sends a reply to the actor that sent the request. */
  void reply(Node from, Node to, int incarnation, ActorRef<Object> receiver, Object message) {
    send(from, to, "", true, message, arrived -> {
      if (to.incarnation() == incarnation && to.isUp()) {
        receiver.tell(arrived);
      }
    });
  }

  private void send(Node from, Node to, String service, boolean reply, Object message, Consumer<Object> deliver) {
    if (!from.maySend()) {
      return;
    }
    LinkConditions link = special.isEmpty() ? conditions : special.getOrDefault(new Link(from, to), conditions);
    byte[] encoded = encoding ? wire.encode(message) : new byte[0];
    OptionalLong stamp = from.stamp();
    long id = ++messages;
    bytes += encoded.length;
    counter.onSent(from, to, message, encoded.length);
    boolean dropped = isCut(from, to) || random.nextDouble() < (reply ? link.replyLoss() : link.requestLoss());
    Optional<Duration> queued = dropped ? Optional.empty() : timeInQueue(from, to, encoded.length);
    boolean lost = queued.isEmpty();
    note(from, to, message, encoded.length, lost ? "lost" : "sent");
    world.observer().onSent(id, from, to, service, message);
    if (lost) {
      world.observer().onEnded(id, false);
      return;
    }
    int copies = link.duplication() > 0 && random.nextDouble() < link.duplication() ? 2 : 1;
    if (copies > 1) {
      from.noteRepeated();
    }
    for (int copy = 0; copy < copies; copy++) {
      world.kernel().after(queued.get().plus(delay(link, reply)).plusNanos(extraNanos(from, to)), () -> {
        boolean arrives = !isCut(from, to) && to.isUp();
        world.observer().onEnded(id, arrives);
        if (!arrives) {
          note(from, to, message, 0, "lost in transit");
        } else if (!to.admits(from, message, stamp)) {
          note(from, to, message, 0, "refused");
        } else {
          note(from, to, message, 0, "arrives");
          deliver.accept(encoding ? wire.decode(encoded, message) : message);
        }
      });
    }
  }

  /** Empty if the link's queue is full. */
  private Optional<Duration> timeInQueue(Node from, Node to, int size) {
    NarrowLink link = narrow.isEmpty() ? null : narrow.get(new Link(from, to));
    return link == null ? Optional.of(Duration.ZERO) : link.enqueue(size, world.kernel().nowNanos());
  }

  private Duration delay(LinkConditions link, boolean reply) {
    long nanos = (reply ? link.replyDelay() : link.requestDelay()).nanos(random);
    if (reply && link.held() > 0 && random.nextDouble() < link.held()) {
      long longest = random.nextLong(1, LinkConditions.LONGEST_HOLD.toNanos());
      nanos += LinkConditions.SHORTEST_HOLD.toNanos() + random.nextLong(longest);
    }
    return Duration.ofNanos(nanos);
  }

  private static long extraNanos(Node from, Node to) {
    return Math.max(from.slowdowns().extraNanos(Slowdown.Part.LINK), to.slowdowns().extraNanos(Slowdown.Part.LINK));
  }

  /** Whether messages from one node to the other are lost for certain. */
  public boolean isCut(Node from, Node to) {
    return (!disconnected.isEmpty() && (disconnected.contains(from) || disconnected.contains(to)))
        || (!cut.isEmpty() && cut.contains(new Link(from, to)));
  }

  private void note(Node from, Node to, Object message, int size, String what) {
    Trace trace = world.trace();
    trace.fact(from.number() * 1000L + to.number());
    trace.fact(message.getClass().getName());
    trace.fact(size);
    if (trace.isRead()) {
      world.line("%s -> %s %s: %s", from, to, what, message);
    }
  }

  private static boolean isReply(Object message) {
    return message instanceof RaftPeer.PeerMessage(_, RaftMessage raft, _) && switch (raft) {
      case RaftMessage.PreVote _, RaftMessage.RequestVote _, RaftMessage.AppendEntries _, RaftMessage.InstallSnapshot _,
          RaftMessage.TimeoutNow _, RaftMessage.AskReadIndex _, RaftMessage.AskCommitNotices _, RaftMessage.CommitNotice _,
          RaftMessage.Offer _ -> false;
      case RaftMessage.PreVoteGranted _, RaftMessage.PreVoteRefused _, RaftMessage.VoteGranted _, RaftMessage.VoteRefused _,
          RaftMessage.AppendAccepted _, RaftMessage.AppendRefused _, RaftMessage.SnapshotChunkAccepted _, RaftMessage.ReadIndex _ -> true;
    };
  }
}
