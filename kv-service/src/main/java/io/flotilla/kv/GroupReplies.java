package io.flotilla.kv;

import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.codec.MalformedException;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Translates the router's replies into those of the store. */
public final class GroupReplies {
  public static final KvReply STAMP_REUSED =
      new KvReply.Conflict("the session has used this sequence number for another write; send this one with a higher number");
  public static final KvReply NO_ROOM_FOR_REPLY = new KvReply.Conflict("the group keeps too many large replies for retries "
      + "(flotilla.kv.max-session-size); send fewer batches at once that both write and read large values, or read them separately");

  private static final Logger LOG = LoggerFactory.getLogger(GroupReplies.class);
  private static final byte[] FAILED = KvResult.CODEC.encode(new KvReply.Failed());

  private GroupReplies() {}

  /** Whether the state machine has thrown an exception at the write. */
  public static boolean isException(byte[] result) {
    return Arrays.equals(result, FAILED);
  }

  public static KvResult resultOf(GroupRequest request, GroupReply reply) {
    return switch (reply) {
      case GroupReply.Answered(var result) -> decode(result);
      case GroupReply.NotApplied(var reason) -> new KvReply.Unavailable(reasonOf(reason));
      case GroupReply.TooLarge(var maxBytes) -> new KvReply.TooLarge(request.payload().length, maxBytes);
      case GroupReply.Failed _ -> new KvReply.Failed();
      case GroupReply.OutcomeUnknown _ -> new KvReply.OutcomeUnknown();
    };
  }

  private static KvResult decode(byte[] result) {
    try {
      return KvResult.CODEC.decode(result);
    } catch (MalformedException e) {
      LOG.error("Cannot read a replica's reply. The replica may run another version: {}", e.getMessage());
      return new KvReply.OutcomeUnknown();
    }
  }

  private static KvReply.Reason reasonOf(GroupReply.Reason reason) {
    return switch (reason) {
      case NO_LEADER -> KvReply.Reason.NO_LEADER;
      case OVERLOADED -> KvReply.Reason.OVERLOADED;
      case STATE_FULL -> KvReply.Reason.STORE_FULL;
      case DISKS_FULL -> KvReply.Reason.DISKS_FULL;
      case TIMED_OUT -> KvReply.Reason.TIMED_OUT;
    };
  }
}
