package io.flotilla.kv.salvage;

import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.kv.store.ReplayedStore;
import io.flotilla.raft.machine.StateMachine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The keys and names that can be saved from some replicas of a stopped cluster. Each log is replayed twice: first to learn
 * the group's ranges and votes, and then for its keys. So only one group is in memory at a time,
 * and of a group with records on disk only its latest changes.
 */
public final class Salvage {
  private final List<String> damage = new ArrayList<>();
  private final SortedSet<String> otherGroups = new TreeSet<>();
  private final NavigableMap<GroupId, List<Replica>> byGroup;
  private final Optional<Meta> meta;
  private final Remains remains;
  private final List<Source> sources;
  private final Verdicts verdicts;

  /**
   * Reads the replicas, which must belong to one cluster.
   *
   * @param progress gets the name of each group before it is read
   */
  public Salvage(List<Replica> replicas, Consumer<String> progress) {
    byGroup = new TreeMap<>(replicas.stream().collect(Collectors.groupingBy(Replica::group)));
    progress.accept(Registry.META);
    meta = Election.replayBest(byGroup.getOrDefault(new GroupId(Registry.META, 0), List.of()), Meta::replay, damage::add)
        .filter(found -> !found.registry().groups().isEmpty());
    SortedMap<GroupId, Survivor> groups = new TreeMap<>();
    byGroup.forEach((group, ofGroup) -> {
      if (GroupKinds.isKv(group.name())) {
        progress.accept(group.name());
        Election.replayBest(withoutQuarantined(ofGroup), Survivor::replay, damage::add)
            .ifPresent(survivor -> groups.put(group, survivor));
      }
    });
    remains = new Remains(groups, meta.map(Meta::registry));
    sources = RangePlan.sourcesOf(remains);
    verdicts = new Verdicts(remains);
    byGroup.keySet().forEach(group -> otherGroups.add(group.name()));
    meta.ifPresent(found -> otherGroups.addAll(found.registry().groups().keySet()));
    otherGroups.removeIf(name -> GroupKinds.isKv(name) || name.equals(Registry.META));
  }

  /** A replica that differs could otherwise win against a good one. It is used only if no other one has data. */
  private List<Replica> withoutQuarantined(List<Replica> replicas) {
    List<Replica> others = replicas.stream().filter(replica -> !isQuarantined(replica)).toList();
    if (others.stream().allMatch(replica -> replica.peer().isWitness())) {
      return replicas;
    }
    replicas.stream().filter(this::isQuarantined).forEach(replica -> damage.add(
        "The replica of %s in %s is quarantined, and is left out. To read it, give only its folder"
            .formatted(replica.group().name(), replica.place())));
    return others;
  }

  private boolean isQuarantined(Replica replica) {
    String groupId = replica.group().name();
    Registry registry = meta.map(Meta::registry).orElse(Registry.EMPTY);
    return registry.hasReplica(groupId, replica.peer()) && registry.groups().get(groupId).isQuarantinedOn(replica.peer().node());
  }

  /** Empty if no replica of {@code meta} is left. */
  public Optional<Meta> meta() {
    return meta;
  }

  /** The groups of the kind {@code kv} of which a replica is left. */
  public List<Survivor> groups() {
    return List.copyOf(remains.groups().values());
  }

  /** The groups of the kind {@code kv} that the registry lists, and of which no replica is left. */
  public List<String> lostGroups() {
    return remains.lostGroups();
  }

  /** The groups of other kinds, even if no replica is left. */
  public List<String> otherGroups() {
    return List.copyOf(otherGroups);
  }

  /** Reads the best replica of one of the {@link #otherGroups}. Empty if none can be read. */
  public <T> Optional<T> readOther(String name, Supplier<StateMachine> machines, ReplayedGroup.Reader<T> reader) {
    return byGroup.descendingKeySet().stream().filter(group -> group.name().equals(name)).findFirst().flatMap(group ->
        Election.replayBest(withoutQuarantined(byGroup.get(group)),
            election -> ReplayedGroup.read(election, machines.get(), reader), damage::add));
  }

  /** Whether the cluster has removed this group, although a replica is left. */
  public boolean isRemoved(GroupId group) {
    return remains.isRemoved(group);
  }

  /** The ranges are in order, and together they contain all keys. */
  public List<Source> sources() {
    return sources;
  }

  public List<Verdicts.Undecided> undecided() {
    return verdicts.undecided();
  }

  /** A sentence about each replica that cannot be read, or is quarantined. */
  public List<String> damage() {
    return List.copyOf(damage);
  }

  /** At least the revision of every group and key. */
  public long revision() {
    return remains.groups().values().stream().mapToLong(Survivor::highestRevision).max().orElse(0);
  }

  /** Replays a group, and finishes its transactions. Use only the ranges whose source it is, and close the result. */
  public ReplayedStore load(GroupId group) throws IOException {
    ReplayedStore store = remains.groups().get(group).load();
    verdicts.applyTo(store);
    return store;
  }
}
