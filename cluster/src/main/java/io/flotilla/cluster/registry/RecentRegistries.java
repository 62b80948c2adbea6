package io.flotilla.cluster.registry;

import io.flotilla.raft.machine.SectionedStateMachine;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The registries that a replica has had lately, so that it can answer with a change. They are not a part of its state, and
 * share most of their entries. Not thread-safe.
 */
final class RecentRegistries {
  /** A reader that is further behind gets the whole registry. */
  private static final int KEPT = 256;

  private final NavigableMap<Long, Registry> byNumber = new TreeMap<>();

  /** The answers that lead to the registry {@link #answeredNumber}. Most nodes ask the same question. */
  private final Map<Long, byte[]> answers = new HashMap<>();
  private long answeredNumber;

  void add(Registry registry) {
    byNumber.put(registry.number(), registry);
    if (byNumber.size() > KEPT) {
      byNumber.pollFirstEntry();
    }
  }

  Optional<byte[]> changeAfter(long number, Registry current) {
    if (answeredNumber != current.number()) {
      answeredNumber = current.number();
      answers.clear();
    }
    return Optional.ofNullable(byNumber.get(number)).map(before -> answers.computeIfAbsent(number, _ ->
        SectionedStateMachine.tagged(RegistryChange.TAG,
            RegistryChange.CODEC.encode(RegistryChange.between(before, current)))));
  }
}
