package io.flotilla.simulation.theatre;

import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import java.util.List;
import java.util.function.Function;

/** Describes a message with a phrase that completes a sentence such as "n1 sends n2 …". */
final class Messages {
  private Messages() {}

  static String describe(Object message) {
    return switch (message) {
      case RaftMessage raft -> ofRaft(raft);
      case Requests requests -> oneOrMany(requests.requests(), Messages::ofRequest, "requests");
      case Replies replies -> oneOrMany(replies.replies(), Messages::ofReply, "replies");
      default -> ofOther(message);
    };
  }

  private static <T> String oneOrMany(List<T> items, Function<T, String> describe, String plural) {
    return items.size() == 1 ? describe.apply(items.getFirst()) : items.size() + " " + plural;
  }

  private static String ofRaft(RaftMessage message) {
    long term = message.term();
    return switch (message) {
      case RaftMessage.PreVote _ -> "a request for a pre-vote for term " + term;
      case RaftMessage.PreVoteGranted _ -> "a pre-vote for term " + term;
      case RaftMessage.PreVoteRefused _ -> "a refusal of the pre-vote";
      case RaftMessage.RequestVote request ->
          "a request for a vote in term %d, with a log up to entry %d".formatted(term, request.lastLogIndex());
      case RaftMessage.VoteGranted _ -> "a vote in term " + term;
      case RaftMessage.VoteRefused _ -> "a refusal of the vote in term " + term;
      case RaftMessage.AppendEntries append -> ofAppend(append);
      case RaftMessage.AppendAccepted accepted -> "an acknowledgement up to entry " + accepted.matchIndex();
      case RaftMessage.AppendRefused refused ->
          "a refusal in term %d to append after entry %d".formatted(term, refused.prevLogIndex());
      case RaftMessage.InstallSnapshot chunk -> "%s%s of the snapshot up to entry %d"
          .formatted(chunk.done() ? "the last " : "", Words.size(chunk.data().length), chunk.lastIncludedIndex());
      case RaftMessage.SnapshotChunkAccepted accepted ->
          "an acknowledgement for %s of the snapshot".formatted(Words.size(accepted.nextOffset()));
      case RaftMessage.TimeoutNow _ -> "a request to start an election at once";
      case RaftMessage.AskReadIndex _ -> "a request for a read index in term " + term;
      case RaftMessage.ReadIndex answer when answer.readIndex() > answer.commitIndex() ->
          "the read index %d, which is also an offer".formatted(answer.readIndex());
      case RaftMessage.ReadIndex answer -> "the read index " + answer.readIndex();
      case RaftMessage.AskCommitNotices _ -> "a request for commit notices";
      case RaftMessage.CommitNotice notice -> "a notice that entry %d is committed".formatted(notice.commitIndex());
      case RaftMessage.Offer offer -> "an offer: entry %d is on the leader's disk".formatted(offer.durableIndex());
    };
  }

  private static String ofAppend(RaftMessage.AppendEntries append) {
    long first = append.prevLogIndex() + 1;
    return switch (append.entries().size()) {
      case 0 -> "a heartbeat of term %d, with commit index %d".formatted(append.term(), append.leaderCommit());
      case 1 -> "entry %d (%s)".formatted(first, Payloads.entry(append.entries().getFirst()));
      default -> "entries %d to %d".formatted(first, append.prevLogIndex() + append.entries().size());
    };
  }

  private static String ofRequest(Request request) {
    return switch (request) {
      case Request.Propose propose -> "a write (%s)".formatted(Payloads.command(propose.command()));
      case Request.Read read -> "a read (%s)".formatted(Payloads.query(read.query()));
      case Request.ProposeFrom from -> ofRequest(from.propose());
      case Request.AnswerEarly _ -> "a request to answer its node's writes";
      case Request.IndexedRead indexed -> ofRequest(indexed.read());
      case Request.AskWhetherLeader _ -> "the question whether it leads";
    };
  }

  private static String ofReply(Reply reply) {
    return switch (reply) {
      case Reply.Applied applied -> "the result as of entry " + applied.index();
      case Reply.Answered _ -> "the result of a read";
      case Reply.Leads leads -> "the reply \"leader in term %d\"".formatted(leads.term());
      case Reply.NotLeader _, Reply.Overloaded _, Reply.DisksFull _, Reply.TooLarge _, Reply.Failed _,
          Reply.OutcomeUnknown _, Reply.NotYet _ -> "the reply \"%s\"".formatted(Words.nameOf(reply));
    };
  }

  private static String ofOther(Object message) {
    String details = message instanceof Record one ? Words.detailsOf(one) : "";
    return "the message \"%s\"%s".formatted(Words.nameOf(message), details.isEmpty() ? "" : " (" + details + ")");
  }
}
