package io.flotilla.scenarios.tutorial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.WriteCommand;
import io.flotilla.kv.store.KvStateMachine;
import io.flotilla.raft.machine.LeveledStateMachine;
import io.flotilla.testkit.TestGroup;
import java.time.Duration;
import java.util.UUID;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;

/** A group with the real state machine of the key-value store, and the requests of one client. */
record Store(TestGroup group) {
  private static final UUID SESSION = new UUID(0, 1);
  private static final long MIB = 1 << 20;
  private static final WriteCommand.Bounds BOUNDS = new WriteCommand.Bounds(MIB, Duration.ofHours(1).toMillis(), MIB, MIB);

  /** Starts three replicas. At first, the group {@code g1} serves all keys. */
  static Store start(ActorTestKit testKit, String groupId) {
    return new Store(TestGroup.start(testKit, 3, () -> new LeveledStateMachine(new KvStateMachine(groupId, 0))));
  }

  /** Sends the client's write with this sequence number. */
  KvResult append(long sequence, String key, String suffix) {
    KvRequest.Write append = new KvRequest.Append(Key.of(key), suffix.getBytes(UTF_8), new KvRequest.Condition.Always());
    KvCommand command = new WriteCommand(new SessionStamp(SESSION, sequence), sequence, BOUNDS, append);
    return KvResult.CODEC.decodeTrusted(group.write(KvCommand.CODEC.encode(command)));
  }

  KvResult get(String key) {
    KvQuery get = new KvRequest.Get(Key.of(key), KvRequest.Consistency.LINEARIZABLE);
    return KvResult.CODEC.decodeTrusted(group.read(KvQuery.CODEC.encode(get)));
  }

  String valueOf(String key) {
    KvResult result = get(key);
    assertThat(result).isInstanceOf(KvReply.Found.class);
    return new String(((KvReply.Found) result).value(), UTF_8);
  }
}
