package io.flotilla.cluster.host;

import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.persistence.DurableRecord;
import io.flotilla.raft.PeerId;
import io.flotilla.text.KnownTexts;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The quarantined replicas of this node. They have a record of their own, which older programs ignore. Only the
 * {@link GroupManager} changes them. The public methods are thread-safe, and read only memory.
 */
public final class QuarantineMarks {
  /** {@code copy} is the folder to which the replica's data was copied after it had stopped. */
  @Since(5)
  record Mark(PeerId replica, String reason, Optional<String> copy) {}

  @Since(5)
  record Stored(SortedMap<String, Mark> byGroup) {
    static final RecordCodec<Stored> CODEC = RecordCodec.of(Stored.class);
  }

  private final DurableRecord disk;
  private final Supplier<String> copier;
  private volatile SortedMap<String, Mark> marks;
  private volatile Optional<String> copyFailure = Optional.empty();

  /** Reads the marks. {@code copier} makes a durable copy of all replicas and returns its place, or throws. */
  public QuarantineMarks(DurableRecord disk, Supplier<String> copier) {
    this.disk = disk;
    this.copier = copier;
    this.marks = disk.read().map(Stored.CODEC::decodeTrusted).map(Stored::byGroup).orElseGet(TreeMap::new);
  }

  public boolean holds(String groupId, PeerId replica) {
    Mark mark = marks.get(groupId);
    return mark != null && mark.replica().equals(replica);
  }

  public List<NodeCondition> conditions() {
    return marks.entrySet().stream().map(marked -> conditionOf(marked.getKey(), marked.getValue())).toList();
  }

  private NodeCondition conditionOf(String groupId, Mark mark) {
    String obstacle = copyFailure.map(cause -> "; %s (%s)".formatted(KnownTexts.NO_COPY, cause)).orElse("");
    return NodeCondition.quarantined(mark.replica().node(), groupId, mark.reason() + obstacle);
  }

  Set<String> groups() {
    return marks.keySet();
  }

  /** The mark is durable on return. */
  NodeCondition add(String groupId, PeerId replica, String reason) {
    Mark mark = new Mark(replica, reason, Optional.empty());
    change(all -> all.put(groupId, mark));
    return conditionOf(groupId, mark);
  }

  /** Drops the marks of replicas that the node no longer has. */
  void retain(Map<String, HostedReplica> hosted) {
    change(all -> all.entrySet().removeIf(marked -> !hosted.containsKey(marked.getKey())
        || hosted.get(marked.getKey()).number() != marked.getValue().replica().number()));
  }

  /**
   * Returns the place of a copy of the group's stopped replica. The replicas of one repair share a copy.
   *
   * @param isLeaving whether a group's replica has stopped, and is about to be erased too
   * @throws UncheckedIOException no copy could be made
   */
  String copyOf(String groupId, Predicate<String> isLeaving) {
    return marks.get(groupId).copy().orElseGet(() -> {
      String place = copy();
      change(all -> all.replaceAll((id, mark) ->
          mark.copy().isEmpty() && isLeaving.test(id) ? new Mark(mark.replica(), mark.reason(), Optional.of(place)) : mark));
      return place;
    });
  }

  private String copy() {
    try {
      String place = copier.get();
      copyFailure = Optional.empty();
      return place;
    } catch (UncheckedIOException failure) {
      copyFailure = Optional.of(failure.getMessage());
      throw failure;
    }
  }

  private void change(Consumer<SortedMap<String, Mark>> change) {
    SortedMap<String, Mark> next = new TreeMap<>(marks);
    change.accept(next);
    if (!next.equals(marks)) {
      disk.write(Stored.CODEC.encode(new Stored(next)));
      marks = next;
    }
  }
}
