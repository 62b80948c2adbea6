package io.flotilla.simulation.scenario.zookeeper;

import static io.flotilla.simulation.law.LawBroken.require;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The model at each zxid that any replica has reached, and all its changes. */
final class History {
  private final NavigableMap<Long, ModelTree> trees = new TreeMap<>();
  private final List<Event> changes = new ArrayList<>();

  History() {
    add(ModelTree.empty());
  }

  void add(ModelTree next) {
    trees.put(next.zxid(), next);
    changes.addAll(next.changes());
  }

  ModelTree latest() {
    return trees.lastEntry().getValue();
  }

  long zxid() {
    return trees.lastKey();
  }

  ModelTree at(long zxid) {
    require(trees.containsKey(zxid), TreeLaws.LINEARIZABLE, "the tree has never had the zxid %d", zxid);
    return trees.get(zxid);
  }

  List<Event> changes() {
    return changes;
  }
}
