package io.flotilla.simulation.cluster;

import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.codec.Level;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.MoveCommand;
import io.flotilla.persistence.FolderLevel;
import io.flotilla.raft.machine.CheckEntry;
import io.flotilla.raft.machine.ForwardingMachine;
import io.flotilla.raft.machine.LevelProtocol;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.simulation.world.World;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks the laws of levels: no data of a level reaches a program, a folder or a group that is below it. */
public final class LevelWatch {
  private static final String LAW = "Levels";

  private final World world;
  private final RegistryWatch registry;
  /** By group and generation, the index of the entry that raised the group. */
  private final Map<String, Long> raisedAt = new HashMap<>();
  private final Map<String, Integer> levels = new HashMap<>();
  /** By the id of a node, all data folders that it has had. */
  private final Map<String, List<FolderLevel>> folders = new HashMap<>();
  /** By the number of a move, the level of the former group when the move began. */
  private final Map<Long, Integer> moves = new HashMap<>();
  /** By the id of a group, its first log. */
  private final Map<String, String> firstLogs = new HashMap<>();
  /** The lowest level at which a program of this cluster has served. */
  private int floor = Level.FLOOR;

  LevelWatch(World world, RegistryWatch registry) {
    this.world = world;
    this.registry = registry;
  }

  /** The highest level that a replica of the group has reached. */
  public int of(String groupId) {
    GroupEntry group = registry.latest().groups().get(groupId);
    return levels.getOrDefault(ClusterLaws.logOf(groupId, group == null ? 0 : group.generation()), Level.FIRST);
  }

  /** For a copy of a cluster, whose groups and folders begin at the original's levels. */
  void continueFrom(LevelWatch original) {
    floor = original.floor;
    levels.putAll(original.levels);
    original.folders.forEach((node, all) -> folders.put(node, new ArrayList<>(all)));
  }

  void onStarted(Installation program, FolderLevel folder) {
    floor = Math.min(floor, program.highestLevel());
    folders.computeIfAbsent(program.id(), _ -> new ArrayList<>()).add(folder);
  }

  /** Observes the machine of a replica, with its levels if the program has any. {@code key} names the group's log. */
  StateMachine around(StateMachine machine, String groupId, String key, Installation program, FolderLevel folder) {
    int firstLevel = GroupKinds.firstLevelOf(groupId);
    if (firstLevel > Level.FIRST) {
      world.check(firstLevel <= folder.level(), LAW, "%s begins above the level of the folder of %s", key, program.id());
      levels.putIfAbsent(key, firstLevel);
      raisedAt.put(key, 0L);
    }
    // A request for the former group with this id may still be in progress.
    boolean hasPredecessor = !firstLogs.computeIfAbsent(groupId, _ -> key).equals(key);
    return new ForwardingMachine(machine) {
      private int level = firstLevel;

      @Override
      public byte[] apply(long index, long timeMillis, byte[] command) {
        boolean isRaise = command.length > 0 && command[0] == LevelProtocol.query()[0];
        world.check(!isRaise || !program.isOfFirstLevel(), LAW, "%s knows no levels, but %s is raised", program.id(), key);
        boolean isAfterRaise = index > raisedAt.getOrDefault(key, Long.MAX_VALUE);
        world.check((level > Level.FIRST) == isAfterRaise, LAW,
            "%s applies entry %d of %s at level %d, but the group was raised at entry %s", program.id(), index, key, level, raisedAt.get(key));
        world.check(isRaise || level >= floor || groupId.equals(Registry.META) || hasPredecessor, LAW, "%s gets a command at level %d", key, level);
        byte[] reply = super.apply(index, timeMillis, command);
        if (isRaise && !CheckEntry.isCommand(command)) {
          onLevel(index, LevelProtocol.levelIn(reply));
        }
        if (groupId.equals(Registry.META)) {
          checkNodes(level);
        } else if (!isRaise && GroupKinds.isKv(groupId)) {
          checkMove(level, command);
        }
        return reply;
      }

      @Override
      public void restore(InputStream content) throws IOException {
        super.restore(content);
        level = program.isOfFirstLevel() ? Level.FIRST : LevelProtocol.levelIn(machine.query(LevelProtocol.query()).orElseThrow());
      }

      private void onLevel(long index, int next) {
        level = next;
        levels.merge(key, next, Math::max);
        if (next > Level.FIRST) {
          raisedAt.putIfAbsent(key, index);
        }
        world.check(next <= folder.level(), LAW, "%s has level %d in the folder of %s, which is lower", key, next, program.id());
        world.check(next <= of(Registry.META), LAW, "%s has reached level %d before meta", key, next);
      }
    };
  }

  /** A node that has lost its folder since stays out of its groups until it has registered again. */
  private void checkNodes(int level) {
    for (NodeEntry node : registry.latest().currentNodes()) {
      boolean wasRaised = folders.getOrDefault(node.id(), List.of()).stream().anyMatch(folder -> folder.level() >= level);
      world.check(level == Level.FIRST || wasRaised, LAW, "the cluster is at level %d, but the folder of %s is not", level, node.id());
    }
  }

  private void checkMove(int level, byte[] bytes) {
    if (registry.latest().shards().shards().stream().allMatch(shard -> shard.move().isEmpty())) {
      return;
    }
    KvCommand command = KvCommand.CODEC.decodeTrusted(bytes);
    if (command instanceof MoveCommand.Advance advance && advance.step() == MoveCommand.Step.HAND_OVER) {
      moves.putIfAbsent(advance.number(), level);
    }
    if (command instanceof MoveCommand.Import page) {
      int wanted = moves.getOrDefault(page.number(), Level.FIRST);
      world.check(level >= wanted, LAW, "move %d copies records of level %d to a group of level %d", page.number(), wanted, level);
    }
  }
}
