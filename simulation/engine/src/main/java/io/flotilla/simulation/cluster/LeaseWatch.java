package io.flotilla.simulation.cluster;

import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.WriteCommand;
import io.flotilla.raft.machine.ForwardingMachine;
import io.flotilla.raft.machine.StateMachine;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Notices the exact moment at which a lease expires, or is lost in a move: when the first replica applies that command. */
public final class LeaseWatch {
  private final Map<String, Long> latestIndexes = new HashMap<>();
  private final Map<LeaseId, Runnable> tracked = new LinkedHashMap<>();

  /** Runs the action when the lease has ended. A revocation is noticed only later. */
  public void onEnd(LeaseId lease, Runnable action) {
    tracked.put(lease, action);
  }

  StateMachine around(StateMachine machine, String log) {
    return new ForwardingMachine(machine) {
      @Override
      public byte[] apply(long index, long timeMillis, byte[] command) {
        byte[] result = super.apply(index, timeMillis, command);
        if (index > latestIndexes.getOrDefault(log, 0L)) {
          latestIndexes.put(log, index);
          if (!tracked.isEmpty() && !(KvCommand.CODEC.decodeTrusted(command) instanceof WriteCommand)) {
            tracked.keySet().stream().filter(this::hasEnded).toList().forEach(lease -> tracked.remove(lease).run());
          }
        }
        return result;
      }

      private boolean hasEnded(LeaseId lease) {
        byte[] reply = super.query(KvQuery.CODEC.encode(new KvRequest.GetPlace(lease.unit(), lease))).orElseThrow();
        return KvResult.CODEC.decodeTrusted(reply) instanceof KvReply.NoLease;
      }
    };
  }
}
