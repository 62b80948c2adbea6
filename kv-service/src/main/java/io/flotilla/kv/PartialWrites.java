package io.flotilla.kv;

import io.flotilla.cluster.client.GroupReply;
import java.util.Arrays;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Sends the commands that have only a part of their write, from which a group cannot compute the {@link WriteChecksum}. */
public final class PartialWrites {
  /** How a group below level 8 refuses the checksum. Older nodes send the same bytes. */
  private static final byte[] BELOW_LEVEL = KvResult.CODEC.encode(new KvReply.Invalid("there is no KvCommand WithChecksum"));

  private PartialWrites() {}

  /** A group below level 8 gets the bare command. This second path may go once the floor is level 8. */
  public static CompletionStage<GroupReply> send(KvCommand.Partial command, OptionalInt checksum,
      Function<byte[], CompletionStage<GroupReply>> group) {
    if (checksum.isEmpty()) {
      return group.apply(KvCommand.CODEC.encode(command));
    }
    return group.apply(KvCommand.CODEC.encode(new KvCommand.WithChecksum(checksum.getAsInt(), command))).thenCompose(reply ->
        reply instanceof GroupReply.Answered(var result) && Arrays.equals(result, BELOW_LEVEL)
            ? group.apply(KvCommand.CODEC.encode(command)).thenApply(PartialWrites::afterRefusal)
            : CompletableFuture.completedFuture(reply));
  }

  /** A refusal because of the level is in no log, so a later leader may have applied another copy of the refused command. */
  private static GroupReply afterRefusal(GroupReply reply) {
    return reply instanceof GroupReply.Answered ? reply : new GroupReply.OutcomeUnknown();
  }
}
