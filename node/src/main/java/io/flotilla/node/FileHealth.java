package io.flotilla.node;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.files.FileService;
import io.flotilla.files.node.Roster;
import io.flotilla.s3.S3Health;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Judges a node for the probes of its S3 port. */
record FileHealth(NodeContext node, FileService files, Service keys) implements S3Health {
  @Override
  public Optional<String> whyNotAlive() {
    return node.health().whyNotAlive();
  }

  @Override
  public Optional<String> whyNotReady() {
    return node.stopNotice().isStopping() ? Optional.of("the node is stopping")
        : Stream.concat(files.whyNotReady().stream(), keys.whyNotReady().stream()).findFirst();
  }

  @Override
  public CompletionStage<Optional<String>> whyNotWritable() {
    Roster roster = files.admin().roster().orElseThrow();
    Stream<Roster.Site> withRoom = roster.sites().values().stream().filter(site -> site.isCandidate() && !site.announcement().isFull());
    return Asks.gather(withRoom.map(site -> node.health().conditionsIfReachable(site.node()))).thenApply(answers -> {
      long usable = answers.stream().filter(answer -> answer.ifAnswered().filter(FileHealth::allowWrites).isPresent()).count();
      return usable >= roster.minChainSize() ? Optional.empty()
          : Optional.of("a write needs %d nodes with room and a working disk, but there are %d".formatted(roster.minChainSize(), usable));
    });
  }

  private static boolean allowWrites(List<NodeCondition> conditions) {
    return conditions.stream().map(NodeCondition::kind).noneMatch(Set.of(NodeCondition.Kind.FULL_DISK, NodeCondition.Kind.FULL_STORE,
        NodeCondition.Kind.STALLED_DISK, NodeCondition.Kind.STALLED_FILES_DISK)::contains);
  }
}
