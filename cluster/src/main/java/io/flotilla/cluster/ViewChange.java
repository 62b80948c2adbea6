package io.flotilla.cluster;

import io.flotilla.cluster.sharding.ShardChange;
import io.flotilla.codec.Since;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The difference between two views. Its size depends on the change, and not on the cluster.
 *
 * @param from the view to which it applies
 */
@Since(3)
public record ViewChange(ViewChange.ViewMark from, long version, SortedMap<String, SortedSet<String>> members,
    List<String> goneGroups, SortedMap<String, String> addresses, List<String> goneNodes, ShardChange shards) {
  /** Identifies a view. The version is not enough, because a node's own configuration may give it other addresses. */
  @Since(3)
  public record ViewMark(long version, int hash) {
    public static ViewMark of(ClusterView view) {
      return new ViewMark(view.version(), 31 * view.members().hashCode() + view.addresses().hashCode());
    }
  }

  /** For an asker whose view is as new as this node's. */
  public static ViewChange none(ViewMark mark) {
    return new ViewChange(mark, mark.version, new TreeMap<>(), List.of(), new TreeMap<>(), List.of(),
        new ShardChange(List.of(), List.of()));
  }

  public static ViewChange between(ClusterView before, ClusterView after) {
    return new ViewChange(ViewMark.of(before), after.version(),
        MapChanges.changed(before.members(), after.members()), MapChanges.gone(before.members(), after.members()),
        MapChanges.changed(before.addresses(), after.addresses()), MapChanges.gone(before.addresses(), after.addresses()),
        ShardChange.between(before.shards(), after.shards()));
  }

  /** Empty unless it gives a newer view. A change from the empty view applies to any. */
  public Optional<ClusterView> applyTo(ClusterView known) {
    return Stream.of(known, ClusterView.EMPTY)
        .filter(base -> version > known.version() && from.equals(ViewMark.of(base))).findFirst()
        .map(base -> new ClusterView(version, MapChanges.apply(base.members(), members, goneGroups),
            MapChanges.apply(base.addresses(), addresses, goneNodes), shards.applyTo(base.shards())));
  }
}
