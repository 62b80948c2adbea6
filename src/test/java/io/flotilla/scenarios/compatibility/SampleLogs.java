package io.flotilla.scenarios.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.access.Permissions;
import io.flotilla.cluster.registry.Members;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.Check;
import io.flotilla.kv.Claim;
import io.flotilla.kv.Findings;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Condition;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.MoveCommand;
import io.flotilla.kv.Part;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.VoteCommand;
import io.flotilla.kv.WriteCommand;
import io.flotilla.mapreduce.actor.JobsStateMachine;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.scheduler.JobChange;
import io.flotilla.mapreduce.scheduler.JobCommand;
import io.flotilla.raft.machine.SectionedStateMachine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/** Logs of level 1 that leave something in each part of a snapshot. Their results are recorded, so they never change. */
final class SampleLogs {
  private static final WriteCommand.Bounds BOUNDS = new WriteCommand.Bounds(1 << 20, 3_600_000, 48 << 20, 16 << 20);
  private static final Lifetime.Ttl MINUTE = new Lifetime.Ttl(Duration.ofMinutes(1), "shop");

  private SampleLogs() {}

  /** For the first generation of {@code g1}, with a second between the entries. */
  static List<byte[]> ofKeys() {
    KeyRange moving = new KeyRange("m", "n");
    WriteCommand append = write(2, new KvRequest.Append(Key.of("a"), bytes("+"), Condition.ALWAYS));
    Part part = new Part(new UUID(3, 4), "g1", 0, 60_000);
    return Stream.<KvCommand>of(
        write(0, put("gone", new Lifetime.Ttl(Duration.ofSeconds(1)))),
        write(1, put("a", Lifetime.PERMANENT)),
        append,
        append,
        write(3, new KvRequest.Put(Key.of("a"), bytes("late"), new Condition.VersionIs(1))),
        write(4, KvRequest.Batch.when(new Check.KeyIs(Key.of("b"), new Condition.Absent()))
            .then(put("b", Lifetime.PERMANENT), put("c", Lifetime.PERMANENT), put("leased", MINUTE))),
        write(5, new KvRequest.Delete(Key.of("c"), Condition.ALWAYS)),
        write(6, new KvRequest.Join(Key.of("lock"), MINUTE, 1, bytes("first"), true)),
        write(7, new KvRequest.Join(Key.of("lock"), MINUTE, 1, bytes("second"), true)),
        new KvCommand.CheckDeadlines(),
        new MoveCommand.Advance(5, moving, "g2", MoveCommand.Step.HAND_OVER),
        write(8, put("moving", MINUTE)),
        new MoveCommand.Advance(5, moving, "g2", MoveCommand.Step.FREEZE),
        write(9, put("moving", Lifetime.PERMANENT)),
        new VoteCommand.Prepare(part, List.of(part, new Part(part.transaction(), "g2", 0, 60_000)),
            new Claim(new UUID(5, 6), 10, false), write(10, new KvRequest.Batch(List.of(put("b", Lifetime.PERMANENT)))),
            new Findings.Positions(List.of(), List.of(0), List.of())),
        new KvCommand.ClaimedWrite(write(11, put("b", Lifetime.PERMANENT)), new Claim(new UUID(7, 8), 20, false)))
        .map(KvCommand.CODEC::encode).toList();
  }

  private static WriteCommand write(long sequence, KvRequest.Write write) {
    return new WriteCommand(new SessionStamp(new UUID(1, 2), sequence), Math.max(0, sequence - 1), BOUNDS, write);
  }

  private static KvRequest.Put put(String key, Lifetime lifetime) {
    return new KvRequest.Put(Key.of(key), bytes(key + "!"), Condition.ALWAYS, lifetime);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  static List<byte[]> ofMeta() {
    JobSpec job = new JobSpec("wordcount", List.of("kv:in/"), "kv:out/", 2, new TreeMap<>(), Optional.empty());
    AccessList names = AccessList.EMPTY.withName("shop", new Permissions(List.of("a"), List.of("b"), true, false, false));
    AccessList tokens = names.withToken("hash", new AccessList.Token("id", "shop", Optional.of(99L)));
    Stream<byte[]> jobs = Stream.of(new JobCommand.Coordinate("n1"),
        new JobCommand.Change(1, List.of(new JobChange.Submitted(job, "request", 77)))).map(JobsStateMachine::command);
    Stream<byte[]> access = Stream.of(names, tokens)
        .map(list -> SectionedStateMachine.tagged(MetaSection.ACCESS.tag(), AccessList.CODEC.encode(list)));
    return Stream.of(ofRegistry().map(RegistryCommand.CODEC::encode), jobs, access).flatMap(commands -> commands).toList();
  }

  private static Stream<RegistryCommand> ofRegistry() {
    TreeSet<String> first = new TreeSet<>(List.of("n1"));
    return Stream.of(
        new RegistryCommand.Found(new TreeMap<>(Map.of("meta", first, "g1", first)), new TreeMap<>(Map.of("n1", "f1"))),
        new RegistryCommand.RegisterNode("n1", "127.0.0.1", 7355, Optional.of("http://127.0.0.1:8080"), "east", "f1"),
        new RegistryCommand.RegisterNode("n2", "127.0.0.1", 7356, Optional.empty(), "west", "f2"),
        new RegistryCommand.AddGroup("g2", first, "request", true),
        new RegistryCommand.SetMembers("g1", Members.of(first, List.of("n2"))),
        new RegistryCommand.SplitShard("s1", "m"),
        new RegistryCommand.MoveShard("s1", "g2", true),
        new RegistryCommand.SetNodeState("n2", NodeState.PAUSED, Duration.ofHours(2)),
        new RegistryCommand.SetBalancing(false));
  }
}
