package io.flotilla.kv.store;

import io.flotilla.codec.MalformedException;
import io.flotilla.kv.Claim;
import io.flotilla.kv.Findings;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvQuery;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Append;
import io.flotilla.kv.KvRequest.Condition;
import io.flotilla.kv.KvRequest.Consistency;
import io.flotilla.kv.KvRequest.Delete;
import io.flotilla.kv.KvRequest.Get;
import io.flotilla.kv.KvRequest.KeyWrite;
import io.flotilla.kv.KvRequest.Put;
import io.flotilla.kv.KvRequest.Read;
import io.flotilla.kv.KvRequest.Write;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.Part;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.Vote;
import io.flotilla.kv.VoteCommand;
import io.flotilla.kv.WriteCommand;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A state machine that takes requests and returns replies instead of bytes. */
final class Machine {
  static final WriteCommand.Bounds BOUNDS = new WriteCommand.Bounds(32, 60_000, 1_000_000, 0);
  private static final UUID SESSION = new UUID(1, 1);

  final KvStateMachine machine;
  private long index;
  private long sequence;
  long timeMillis = 1_000_000;

  Machine() {
    this(new KvStateMachine("g1", 0));
  }

  Machine(KvStateMachine machine) {
    this.machine = machine;
  }

  /** Applies a write with a new sequence number. */
  KvReply apply(Write write) {
    long next = sequence++;
    return apply(SESSION, next, next, write);
  }

  KvReply apply(UUID session, long atSequence, long firstOutstanding, Write write) {
    return apply(new WriteCommand(new SessionStamp(session, atSequence), firstOutstanding, BOUNDS, write));
  }

  KvReply apply(WriteCommand command) {
    return decoded(applyRaw(KvCommand.CODEC.encode(command)));
  }

  /** Like {@link #apply(Write)}, for a write whose result may be no {@link KvReply}. */
  KvResult ask(Write write) {
    long next = sequence++;
    return ask(new WriteCommand(new SessionStamp(SESSION, next), next, BOUNDS, write));
  }

  KvResult ask(WriteCommand command) {
    return KvResult.CODEC.decodeTrusted(applyRaw(KvCommand.CODEC.encode(command)));
  }

  Vote vote(VoteCommand command) {
    return Vote.Reply.CODEC.decodeTrusted(applyRaw(KvCommand.CODEC.encode(command))).vote();
  }

  /** Asks the part to vote on a put of this key. */
  Vote prepare(Part part, String key) {
    KvRequest.Batch batch = new KvRequest.Batch(List.of(putOf(key, "by a transaction", Condition.ALWAYS)));
    return vote(new VoteCommand.Prepare(part, List.of(part), new Claim(part.transaction(), 0, false),
        new WriteCommand(new SessionStamp(part.transaction(), 0), 0, BOUNDS, batch), new Findings.Positions(List.of(), List.of(0), List.of())));
  }

  byte[] applyRaw(byte[] command) {
    return machine.apply(++index, timeMillis, command);
  }

  KvReply put(String key, String value) {
    return apply(putOf(key, value, Condition.ALWAYS));
  }

  KvReply append(String key, String suffix) {
    return apply(new Append(Key.of(key), bytes(suffix), Condition.ALWAYS));
  }

  KvReply delete(String key) {
    return apply(new Delete(Key.of(key), Condition.ALWAYS));
  }

  KvReply get(String key) {
    return query(new Get(Key.of(key), Consistency.LINEARIZABLE));
  }

  KvReply query(Read read) {
    return decoded(machine.query(KvQuery.CODEC.encode(read)).orElseThrow());
  }

  long createdRevision(String key) {
    KvRequest.Scan scan = new KvRequest.Scan(bytes(key), Optional.empty(), Optional.empty(), 1, Optional.empty(), KvRequest.Consistency.STALE);
    return ((KvReply.ListedKey) ((KvReply.Listed) query(new KvRequest.ListKeys(scan, "", false))).items().getFirst()).createdRevision();
  }

  byte[] snapshot() {
    return bytesOf(machine.snapshot()::writeTo);
  }

  void restore(byte[] snapshot) throws IOException {
    machine.restore(new ByteArrayInputStream(snapshot));
  }

  static KeyWrite putOf(String key, String value, Condition condition) {
    return new Put(Key.of(key), bytes(value), condition);
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  static KvReply decoded(byte[] reply) {
    try {
      return (KvReply) KvResult.CODEC.decode(reply);
    } catch (MalformedException e) {
      throw new AssertionError(e);
    }
  }

  /** Writes to a stream. Unlike {@code SnapshotContent}, it can be a method reference. */
  interface Content {
    void writeTo(ByteArrayOutputStream out) throws IOException;
  }

  static byte[] bytesOf(Content content) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      content.writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }
}
