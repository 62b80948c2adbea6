package io.flotilla.cluster.check;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.check.LastChecksMachine.NoteCheck;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import io.flotilla.cluster.registry.SectionClient;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/** Reads and writes the {@link LastChecksMachine}. Thread-safe. */
public record LastChecksClient(GroupClient groups) {
  private static final Duration LIMIT = Duration.ofSeconds(3);

  /** By group, for the existing groups that have been checked. Empty if {@code meta} does not reply. */
  public CompletionStage<Optional<SortedMap<String, LastCheck>>> read() {
    return new RegistryClient(groups).read(LIMIT)
        .thenCompose(registry -> registry.isEmpty() ? completedFuture(Optional.empty()) : read(registry.get()));
  }

  CompletionStage<Optional<SortedMap<String, LastCheck>>> read(Registry registry) {
    return section().read(all -> ofExisting(all, registry));
  }

  private static SortedMap<String, LastCheck> ofExisting(byte[] encoded, Registry registry) {
    SortedMap<String, LastCheck> checks = new TreeMap<>(LastChecksMachine.LastChecks.CODEC.decodeTrusted(encoded).byGroup());
    checks.keySet().retainAll(registry.groups().keySet());
    checks.entrySet().removeIf(check -> check.getValue().generation() != registry.groups().get(check.getKey()).generation());
    return checks;
  }

  /** Returns whether {@code meta} has replied. */
  CompletionStage<Boolean> note(Registry registry, GroupEntry group, CheckVerdict verdict, long nowMillis) {
    LastCheck check = new LastCheck(group.generation(), group.desiredNumber(), nowMillis, verdict);
    NoteCheck note = new NoteCheck(group.id(), check, registry.number(), new TreeSet<>(registry.groups().keySet()));
    return section().send(GroupRequest.Kind.RECLAIMING_COMMAND, NoteCheck.CODEC.encode(note), bytes -> bytes)
        .thenApply(Optional::isPresent);
  }

  private SectionClient section() {
    return new SectionClient(groups, MetaSection.LAST_CHECKS, LIMIT);
  }
}
