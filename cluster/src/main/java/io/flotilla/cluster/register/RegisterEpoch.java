package io.flotilla.cluster.register;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Who stores the registers. The group {@code meta} decides each epoch, so equal numbers mean equal epochs. Immutable.
 *
 * @param outgoing empty unless a sweep is in progress. Then it has the acceptors from before the sweep, and those of
 *     each sweep that was replaced before its end
 */
@Since(2)
public record RegisterEpoch(long number, List<AcceptorId> acceptors, List<List<AcceptorId>> outgoing) {
  /** That of a cluster whose registers were never used. */
  public static final RegisterEpoch NONE = new RegisterEpoch(0, List.of(), List.of());

  public static final RecordCodec<RegisterEpoch> CODEC = RecordCodec.of(RegisterEpoch.class);

  public RegisterEpoch {
    acceptors = List.copyOf(acceptors);
    outgoing = outgoing.stream().map(List::copyOf).toList();
  }

  public boolean exists() {
    return number > 0;
  }

  public boolean isSweeping() {
    return !outgoing.isEmpty();
  }

  /**
   * Half of the outgoing acceptors is enough, because it shares one with each majority of their own epoch. So a sweep
   * can end after the loss of three of six acceptors, or of one of two.
   */
  boolean isQuorum(Predicate<AcceptorId> agrees) {
    return 2 * acceptors.stream().filter(agrees).count() > acceptors.size()
        && outgoing.stream().allMatch(former -> 2 * former.stream().filter(agrees).count() >= former.size());
  }

  /** The nodes of all acceptors, also of the outgoing ones, in ascending order. */
  public List<String> nodes() {
    return all().map(AcceptorId::node).distinct().sorted().toList();
  }

  Optional<AcceptorId> find(String node, String folderId) {
    return all().filter(id -> id.node().equals(node) && id.folderId().equals(folderId)).findFirst();
  }

  private Stream<AcceptorId> all() {
    return Stream.concat(acceptors.stream(), outgoing.stream().flatMap(List::stream));
  }

  /** The next epoch, which begins a sweep towards these nodes. The first epoch has nothing to sweep. */
  RegisterEpoch towards(SortedMap<String, String> foldersByNode) {
    List<AcceptorId> next = new ArrayList<>();
    foldersByNode.forEach((node, folderId) -> next.add(find(node, folderId).orElse(new AcceptorId(node, folderId, number + 1))));
    return new RegisterEpoch(number + 1, next,
        exists() ? Stream.concat(outgoing.stream(), Stream.of(acceptors)).distinct().toList() : List.of());
  }

  /** The next epoch, which ends the sweep. */
  RegisterEpoch settled() {
    return new RegisterEpoch(number + 1, acceptors, List.of());
  }
}
