package io.flotilla.simulation.coordination;

import io.flotilla.kv.Change;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.watch.WatchEvent;
import io.flotilla.simulation.world.World;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** A watcher receives each change once, in order, and together with the other changes of its batch. Its events give what a scan gives. */
public final class EveryRevisionOnce {
  public static final String NAME = "EveryRevisionOnce";

  private final World world;
  private final SortedMap<Key, KvReply.Item> replayed = new TreeMap<>();
  /** For each key and revision, the number of the event that brought the change. */
  private final Map<Key, NavigableMap<Long, Integer>> received = new HashMap<>();
  private int events;

  /** The watcher must start while its range is empty. */
  public EveryRevisionOnce(World world) {
    this.world = world;
  }

  public void onEvent(WatchEvent event) {
    events++;
    for (Change change : event.changes()) {
      Key key = change.key();
      NavigableMap<Long, Integer> revisions = received.computeIfAbsent(key, _ -> new TreeMap<>());
      world.check(revisions.ceilingKey(event.revision()) == null, NAME, "%s gets revision %d after %s", key, event.revision(), revisions.lastEntry());
      revisions.put(event.revision(), events);
      long version = replayed.containsKey(key) ? replayed.remove(key).version() : 0;
      world.check(change instanceof Change.Put put ? put.version() == version + 1 : version > 0, NAME, "%s follows version %d", change, version);
      if (change instanceof Change.Put put) {
        replayed.put(key, new KvReply.Item(key, put.value(), put.version(), event.revision()));
      }
    }
  }

  /** Whether one event has brought the changes of all these keys at this revision. */
  public boolean hasWhole(List<Key> keys, long revision) {
    List<Integer> numbers = keys.stream().map(key -> received.getOrDefault(key, Collections.emptyNavigableMap()).getOrDefault(revision, 0)).toList();
    return !numbers.contains(0) && Set.copyOf(numbers).size() == 1;
  }

  public Collection<KvReply.Item> items() {
    return replayed.values();
  }

  /** Makes items comparable. Records compare their arrays by identity. */
  public static List<String> summaryOf(Collection<KvReply.Item> items) {
    return items.stream().map(item -> item.key() + " v" + item.version() + " r" + item.revision() + " #" + Arrays.hashCode(item.value())).toList();
  }
}
