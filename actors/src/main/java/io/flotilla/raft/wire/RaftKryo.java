package io.flotilla.raft.wire;

import static java.util.Map.entry;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.flotilla.persistence.kryo.KryoModule;
import io.flotilla.persistence.kryo.RecordModule;
import io.flotilla.persistence.kryo.SplicingOutput;
import io.flotilla.persistence.kryo.Wire;
import io.flotilla.raft.Effect.ChangeOutcome;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.actor.Pulses;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import io.flotilla.raft.actor.RaftLogEvent;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaStatus;
import io.flotilla.raft.actor.SizedStatus;
import io.flotilla.raft.actor.SnapshotHeader;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/**
 * Registers the messages between replicas and their clients, and the records in a replica's journal. What is sent or stored for each request has
 * a hand-written format, because {@link RecordModule} would be too slow.
 */
public final class RaftKryo implements KryoModule {
  private static final List<Request.ReadMode> READ_MODES = List.of(Request.ReadMode.values());

  private final KryoModule others = new RecordModule(Map.ofEntries(
      entry(220, RaftMessage.PreVote.class),
      entry(221, RaftMessage.PreVoteGranted.class),
      entry(222, RaftMessage.PreVoteRefused.class),
      entry(223, RaftMessage.RequestVote.class),
      entry(224, RaftMessage.VoteGranted.class),
      entry(225, RaftMessage.VoteRefused.class),
      entry(226, RaftMessage.AppendRefused.class),
      entry(227, RaftMessage.InstallSnapshot.class),
      entry(228, RaftMessage.SnapshotChunkAccepted.class),
      entry(229, RaftMessage.TimeoutNow.class),
      entry(230, LogEntry.NoOp.class),
      entry(231, LogEntry.Reconfiguration.class),
      entry(232, Request.AskWhetherLeader.class),
      entry(233, Reply.Leads.class),
      entry(234, Reply.NotLeader.class),
      entry(235, Reply.Overloaded.class),
      entry(236, Reply.DisksFull.class),
      entry(237, Reply.TooLarge.class),
      entry(238, Reply.Failed.class),
      entry(239, Reply.OutcomeUnknown.class),
      entry(240, Reply.NotYet.class),
      entry(241, RaftPeer.ChangeMembership.class),
      entry(242, RaftPeer.TransferLeadership.class),
      entry(243, RaftPeer.GetStatus.class),
      entry(244, ReplicaStatus.class),
      entry(245, ChangeOutcome.Done.class),
      entry(246, ChangeOutcome.NotLeader.class),
      entry(247, ChangeOutcome.Rejected.class),
      entry(248, ChangeOutcome.OutcomeUnknown.class),
      entry(249, RaftLogEvent.Bootstrapped.class),
      entry(250, RaftLogEvent.PrefixDropped.class),
      entry(251, RaftLogEvent.SnapshotInstalled.class),
      entry(252, SnapshotHeader.class),
      entry(253, Pulses.Pulse.class),
      entry(254, RaftPeer.GetSizedStatus.class),
      entry(255, SizedStatus.class),
      entry(256, RaftPeer.DeclareLost.class),
      entry(257, RaftMessage.AskCommitNotices.class),
      entry(258, Request.AnswerEarly.class))) {};

  @Override
  public void register(Kryo kryo, ExtendedActorSystem system) {
    registerAppends(kryo);
    registerRequests(kryo, ActorRefResolver.get(Adapter.toTyped(system)));
    registerReplies(kryo);
    registerFollowerReads(kryo);
    registerFollowerCommit(kryo);
    others.register(kryo, system);
  }

  private static void registerAppends(Kryo kryo) {
    add(kryo, 200, RaftPeer.PeerMessage.class,
        (k, out, it) -> {
          peer(out, it.to());
          k.writeClassAndObject(out, it.message());
          out.writeBoolean(it.hasRoom());
        },
        (k, in) -> new RaftPeer.PeerMessage(peer(in), (RaftMessage) k.readClassAndObject(in), in.readBoolean()));
    add(kryo, 201, RaftMessage.AppendEntries.class,
        (k, out, it) -> {
          number(out, it.term());
          peer(out, it.leaderId());
          number(out, it.prevLogIndex());
          number(out, it.prevLogTerm());
          objects(k, out, it.entries());
          number(out, it.leaderCommit());
          number(out, it.round());
          number(out, it.timeMillis());
        },
        (k, in) -> new RaftMessage.AppendEntries(number(in), peer(in), number(in), number(in), objects(k, in),
            number(in), number(in), number(in)));
    add(kryo, 202, RaftMessage.AppendAccepted.class,
        (_, out, it) -> {
          number(out, it.term());
          peer(out, it.followerId());
          number(out, it.matchIndex());
          number(out, it.round());
        },
        (_, in) -> new RaftMessage.AppendAccepted(number(in), peer(in), number(in), number(in)));
    add(kryo, 203, LogEntry.Command.class,
        (_, out, it) -> {
          number(out, it.index());
          number(out, it.term());
          number(out, it.timeMillis());
          SplicingOutput.writePayload(out, it.payload());
        },
        (_, in) -> new LogEntry.Command(number(in), number(in), number(in), Wire.readBytes(in)));
    add(kryo, 204, RaftLogEvent.Appended.class,
        (k, out, it) -> {
          number(out, it.currentTerm());
          Wire.writeOptional(out, it.votedFor(), peer -> peer(out, peer));
          number(out, it.appliedIndex());
          objects(k, out, it.entries());
        },
        (k, in) -> new RaftLogEvent.Appended(number(in), Wire.readOptional(in, () -> peer(in)), number(in), objects(k, in)));
  }

  private static void registerRequests(Kryo kryo, ActorRefResolver resolver) {
    add(kryo, 210, Requests.class,
        (k, out, it) -> {
          objects(k, out, it.requests());
          out.writeString(resolver.toSerializationFormat(it.replyTo()));
        },
        (k, in) -> new Requests(objects(k, in), resolver.resolveActorRef(in.readString())));
    add(kryo, 211, Request.Propose.class,
        (_, out, it) -> {
          number(out, it.requestId());
          SplicingOutput.writePayload(out, it.command());
          out.writeBoolean(it.reclaims());
        },
        (_, in) -> new Request.Propose(number(in), Wire.readBytes(in), in.readBoolean()));
    add(kryo, 212, Request.Read.class,
        (_, out, it) -> {
          number(out, it.requestId());
          out.writeByte(READ_MODES.indexOf(it.mode()));
          Wire.writeBytes(out, it.query());
          number(out, it.waitMillis());
        },
        (_, in) -> new Request.Read(number(in), READ_MODES.get(in.readByte()), Wire.readBytes(in), number(in)));
  }

  private static void registerReplies(Kryo kryo) {
    add(kryo, 213, Replies.class,
        (k, out, it) -> objects(k, out, it.replies()),
        (k, in) -> new Replies(objects(k, in)));
    add(kryo, 214, Reply.Applied.class,
        (_, out, it) -> {
          number(out, it.requestId());
          number(out, it.index());
          SplicingOutput.writePayload(out, it.result());
        },
        (_, in) -> new Reply.Applied(number(in), number(in), Wire.readBytes(in)));
    add(kryo, 215, Reply.Answered.class,
        (_, out, it) -> {
          number(out, it.requestId());
          SplicingOutput.writePayload(out, it.result());
        },
        (_, in) -> new Reply.Answered(number(in), Wire.readBytes(in)));
  }

  private static void registerFollowerReads(Kryo kryo) {
    add(kryo, 205, RaftMessage.AskReadIndex.class,
        (_, out, it) -> {
          number(out, it.term());
          peer(out, it.followerId());
          number(out, it.readId());
        },
        (_, in) -> new RaftMessage.AskReadIndex(number(in), peer(in), number(in)));
    add(kryo, 206, RaftMessage.ReadIndex.class,
        (_, out, it) -> {
          number(out, it.term());
          peer(out, it.leaderId());
          number(out, it.readId());
          number(out, it.readIndex());
          number(out, it.commitIndex());
        },
        (_, in) -> new RaftMessage.ReadIndex(number(in), peer(in), number(in), number(in), number(in)));
    add(kryo, 207, RaftMessage.CommitNotice.class,
        (_, out, it) -> {
          number(out, it.term());
          peer(out, it.leaderId());
          number(out, it.commitIndex());
        },
        (_, in) -> new RaftMessage.CommitNotice(number(in), peer(in), number(in)));
    add(kryo, 216, Request.IndexedRead.class,
        (k, out, it) -> {
          k.writeObject(out, it.read());
          number(out, it.floor());
          out.writeBoolean(it.isLocal());
        },
        (k, in) -> new Request.IndexedRead(k.readObject(in, Request.Read.class), number(in), in.readBoolean()));
  }

  private static void registerFollowerCommit(Kryo kryo) {
    add(kryo, 208, RaftMessage.Offer.class,
        (k, out, it) -> {
          number(out, it.term());
          peer(out, it.leaderId());
          number(out, it.durableIndex());
          objects(k, out, it.proposals());
        },
        (k, in) -> new RaftMessage.Offer(number(in), peer(in), number(in), objects(k, in)));
    add(kryo, 209, RaftMessage.ProposalIndex.class,
        (_, out, it) -> {
          out.writeLong(it.runId());
          number(out, it.requestId());
          number(out, it.index());
        },
        (_, in) -> new RaftMessage.ProposalIndex(in.readLong(), number(in), number(in)));
    add(kryo, 217, Request.ProposeFrom.class,
        (k, out, it) -> {
          k.writeObject(out, it.propose());
          out.writeString(it.node());
          out.writeLong(it.runId());
        },
        (k, in) -> new Request.ProposeFrom(k.readObject(in, Request.Propose.class), in.readString(), in.readLong()));
  }

  private static <T> void add(Kryo kryo, int id, Class<T> type, Wire.Writer<T> writer, Wire.Reader<T> reader) {
    kryo.register(type, Wire.serializer(writer, reader), id);
  }

  // Fields

  /** Writes a term, index, id or time. Small numbers take few bytes. */
  private static void number(Output out, long value) {
    out.writeVarLong(value, true);
  }

  private static long number(Input in) {
    return in.readVarLong(true);
  }

  private static void peer(Output out, PeerId peer) {
    out.writeString(peer.node());
    number(out, peer.number());
  }

  private static PeerId peer(Input in) {
    return new PeerId(in.readString(), number(in));
  }

  /** Writes objects of registered classes, each after the id of its class. */
  private static void objects(Kryo kryo, Output out, Collection<?> objects) {
    out.writeVarInt(objects.size(), true);
    for (Object object : objects) {
      kryo.writeClassAndObject(out, object);
    }
  }

  @SuppressWarnings("unchecked")   // a malformed message may hold another class, which fails at its first use
  private static <T> List<T> objects(Kryo kryo, Input in) {
    Object[] objects = new Object[Wire.readCount(in)];
    for (int i = 0; i < objects.length; i++) {
      objects[i] = kryo.readClassAndObject(in);
    }
    return (List<T>) List.of(objects);
  }
}
