package io.flotilla.cluster.machines;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.cluster.machines.MachineCommand.Versioned;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletionStage;

/**
 * Sends requests to a machine's group only once that has a version. The sender refuses them, not the leader. Otherwise a
 * delayed copy of a refused command could be applied after the raise. Thread-safe.
 */
final class VersionGate implements GroupClient {
  private static final Duration POLL_PAUSE = Duration.ofMillis(250);
  private static final byte[] LOST_VERSION = MachineReply.CODEC.encode(new MachineReply.LostVersion());

  private final GroupClient groups;
  private final ClientTime time;
  private final String groupId;
  private final int needed;
  private volatile boolean isOpen;

  VersionGate(GroupClient groups, ClientTime time, String groupId, int needed) {
    this.groups = groups;
    this.time = time;
    this.groupId = groupId;
    this.needed = needed;
  }

  @Override
  public CompletionStage<GroupReply> send(GroupRequest request) {
    long endNanos = time.nanos() + request.limit().toNanos();
    if (isOpen) {
      return pass(request, endNanos);
    }
    return read(endNanos).thenCompose(version -> isReached(version) ? pass(request, endNanos) : completedFuture(version));
  }

  /**
   * The leader checks a command too, because the group may have been created again or recovered. Just after the raise, its
   * check can be out of date. It no longer is after another read.
   */
  private CompletionStage<GroupReply> pass(GroupRequest request, long endNanos) {
    boolean isCommand = request.kind() == Kind.COMMAND || request.kind() == Kind.RECLAIMING_COMMAND;
    byte[] payload = isCommand ? MachineCommand.CODEC.encode(new Versioned(needed, request.payload())) : request.payload();
    return forward(request.kind(), payload, endNanos).thenCompose(reply -> {
      if (!(reply instanceof GroupReply.Answered(var bytes) && Arrays.equals(bytes, LOST_VERSION))) {
        return completedFuture(reply);
      }
      return read(endNanos)
          .thenCompose(version -> isReached(version) ? forward(request.kind(), payload, endNanos) : completedFuture(reply))
          .thenApply(second -> second instanceof GroupReply.NotApplied ? reply : second); // An earlier copy may still arrive.
    });
  }

  /** The same as {@link #read}, but it waits for the version. */
  CompletionStage<GroupReply> await(long endNanos) {
    return time.repeat(() -> read(endNanos), POLL_PAUSE, version -> !isReached(version) && endNanos - time.nanos() >= 2 * POLL_PAUSE.toNanos());
  }

  /** The group's version as four returned bytes, or {@link MachineReply.VersionTooLow}. */
  private CompletionStage<GroupReply> read(long endNanos) {
    return forward(Kind.QUERY, new byte[] {SessionMachine.VERSION_QUERY}, endNanos).thenApply(reply ->
        reply instanceof GroupReply.Answered(var version) ? onVersion(ByteBuffer.wrap(version).getInt()) : reply);
  }

  private GroupReply onVersion(int version) {
    isOpen = version >= needed;
    return new GroupReply.Answered(MachineReply.CODEC.encode(version < needed ? new MachineReply.VersionTooLow(version, needed)
        : new MachineReply.Returned(ByteBuffer.allocate(Integer.BYTES).putInt(version).array())));
  }

  private static boolean isReached(GroupReply version) {
    return version instanceof GroupReply.Answered(var bytes) && MachineReply.CODEC.decodeTrusted(bytes) instanceof MachineReply.Returned;
  }

  private CompletionStage<GroupReply> forward(Kind kind, byte[] payload, long endNanos) {
    return groups.send(new GroupRequest(groupId, kind, payload, time.until(endNanos), false, MachineSessions::isException));
  }
}
