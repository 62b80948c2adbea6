package io.flotilla.kv.salvage;

import io.flotilla.cluster.access.AccessStateMachine;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.RegistryInput;
import io.flotilla.cluster.registry.RegistryReply;
import io.flotilla.cluster.registry.RegistryStateMachine;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.SavedKey;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.WriteCommand;
import io.flotilla.kv.store.KvStateMachine;
import io.flotilla.raft.machine.SectionedStateMachine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/** The real state machines of a cluster, without nodes. It begins with the groups g1 to g3, and all keys in g1. */
final class Groups {
  private static final WriteCommand.Bounds BOUNDS = new WriteCommand.Bounds(100_000, 60_000, 1_000, 1_000);
  private static final SortedSet<String> VOTERS = new TreeSet<>(List.of("n1"));

  final Journal meta = new Journal(new GroupId(Registry.META, 0),
      new SectionedStateMachine(new RegistryStateMachine(), Map.of(MetaSection.ACCESS.tag(), new AccessStateMachine())));
  /** Also those that were removed. */
  private final NavigableMap<GroupId, Journal> groups = new TreeMap<>();
  private long writes;

  Groups() {
    List<String> names = List.of("g1", "g2", "g3");
    SortedMap<String, SortedSet<String>> voters = new TreeMap<>(Map.of(Registry.META, VOTERS));
    names.forEach(name -> voters.put(name, VOTERS));
    change(new RegistryCommand.Found(voters, new TreeMap<>(Map.of("n1", "folder"))));
    change(new RegistryCommand.RegisterNode("n1", "127.0.0.1", 1, Optional.empty(), "", "folder"));
    names.forEach(this::start);
  }

  /** Returns whether the registry has accepted the command. */
  boolean change(RegistryInput command) {
    return RegistryReply.CODEC.decodeTrusted(meta.apply(RegistryInput.CODEC.encode(command)))
        instanceof RegistryReply.Accepted;
  }

  Registry registry() {
    return Registry.CODEC.decodeTrusted(meta.query(new byte[0]));
  }

  Shard shardOf(String key) {
    return registry().shards().shardOf(Key.of(key).utf8());
  }

  void split(String at) {
    change(new RegistryCommand.SplitShard(shardOf(at).id(), at));
  }

  /** Removes a group that has no shards, and adds another with its name. */
  void replace(String name) {
    change(new RegistryCommand.RemoveGroup(name));
    change(new RegistryCommand.ReplicaRemoved(name, "n1"));
    change(new RegistryCommand.AddGroup(name, VOTERS, "request", false));
    start(name);
  }

  private void start(String name) {
    GroupId id = new GroupId(name, registry().groups().get(name).generation());
    groups.put(id, new Journal(id, new KvStateMachine(name, id.generation())));
  }

  /** The latest group with this name. */
  Journal group(String name) {
    return groups.floorEntry(new GroupId(name, Long.MAX_VALUE)).getValue();
  }

  List<Journal> all() {
    return Stream.concat(Stream.of(meta), groups.values().stream()).toList();
  }

  WriteCommand stamped(KvRequest.Write write) {
    return new WriteCommand(new SessionStamp(new UUID(1, ++writes), 0), 0, BOUNDS, write);
  }

  /** Returns whether the write is acknowledged. */
  boolean write(KvRequest.KeyWrite write) {
    return KvResult.CODEC.decodeTrusted(group(shardOf(write.key().toString()).group()).apply(stamped(write)))
        instanceof KvReply.Written;
  }

  static KvRequest.Append append(String key, String suffix) {
    return new KvRequest.Append(Key.of(key), suffix.getBytes(StandardCharsets.UTF_8), KvRequest.Condition.ALWAYS);
  }

  static Salvage salvage(Stream<Replica> replicas) {
    return new Salvage(replicas.toList(), _ -> { });
  }

  static List<SavedKey> keysOf(Salvage salvage, Source source) throws IOException {
    List<SavedKey> keys = new ArrayList<>();
    if (source.group().isPresent()) {
      salvage.load(source.group().get()).forEachKey(source.range(), keys::add);
    }
    return keys;
  }

  /** By key. */
  static Map<String, String> valuesOf(Salvage salvage) throws IOException {
    Map<String, String> values = new TreeMap<>();
    for (Source source : salvage.sources()) {
      for (SavedKey saved : keysOf(salvage, source)) {
        values.put(saved.key().toString(), new String(saved.value(), StandardCharsets.UTF_8));
      }
    }
    return values;
  }

  static Source sourceOf(Salvage salvage, String key) {
    return salvage.sources().stream().filter(source -> source.range().contains(Key.of(key).utf8())).findFirst()
        .orElseThrow();
  }
}
