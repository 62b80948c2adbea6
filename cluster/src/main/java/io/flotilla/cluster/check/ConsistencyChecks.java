package io.flotilla.cluster.check;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.Background;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.RegistryClient;
import java.time.Duration;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Begins and follows consistency checks. It keeps no state, so any node can follow a check that another began. Thread-safe. */
public final class ConsistencyChecks {
  private static final Duration META_LIMIT = Duration.ofSeconds(3);

  private final NodeContext node;

  public ConsistencyChecks(NodeContext node) {
    this.node = node;
  }

  /** Begins a check, or joins the one in progress. It runs to its end, even if the caller does not follow it. */
  public CompletionStage<CheckReply> begin(String groupId) {
    return with(groupId, check -> check.begin(true).thenApply(begun -> {
      Background.watch("The check of " + groupId, check.finish(begun));
      return begun;
    }));
  }

  /** Waits for news of the check at this index: about a second, or up to {@link GroupCheck#PATIENCE} if a replica stands still. */
  public CompletionStage<CheckReply> progress(String groupId, long index) {
    return with(groupId, check -> check.progress(index));
  }

  /** Runs a whole check that sees all earlier commands. The reply is never {@link CheckReply.Running}. */
  public CompletionStage<CheckReply> run(String groupId) {
    return with(groupId, check -> check.begin(false).thenCompose(check::finish));
  }

  private CompletionStage<CheckReply> with(String groupId, Function<GroupCheck, CompletionStage<CheckReply>> step) {
    return new RegistryClient(node.groups()).read(META_LIMIT).thenCompose(registry -> {
      if (registry.isEmpty()) {
        return refuse(new AdminReply.Unavailable("the group meta does not reply in time; it may have no majority"));
      }
      SortedMap<String, GroupEntry> groups = registry.get().groups();
      if (!groups.containsKey(groupId)) {
        return refuse(new AdminReply.NotFound("group %s does not exist; existing groups: %s".formatted(groupId, groups.keySet())));
      }
      return step.apply(new GroupCheck(node, registry.get(), groups.get(groupId)));
    });
  }

  private static CompletionStage<CheckReply> refuse(AdminReply reason) {
    return completedFuture(new CheckReply.Refused(reason));
  }
}
