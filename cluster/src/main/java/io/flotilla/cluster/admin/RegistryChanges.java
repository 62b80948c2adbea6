package io.flotilla.cluster.admin;

import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.raft.actor.RaftClock;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Changes the registry for an operator, and waits until the cluster has followed. Thread-safe. */
public final class RegistryChanges {
  /** How long an operator's request waits for a change. Idle connections are closed after a minute. */
  public static final Duration WAIT = Duration.ofSeconds(50);
  private static final Duration LIMIT = Duration.ofSeconds(5);

  private final RegistryClient meta;
  private final RaftClock clock;
  private final OptionalLong asOf;

  public RegistryChanges(GroupClient groups, RaftClock clock) {
    this(new RegistryClient(groups), clock, OptionalLong.empty());
  }

  private RegistryChanges(RegistryClient meta, RaftClock clock, OptionalLong asOf) {
    this.meta = meta;
    this.clock = clock;
    this.asOf = asOf;
  }

  /** Each change is refused if its subject has changed since this number of the registry. See {@link RegistryCommand.AsOf}. */
  public RegistryChanges asOf(OptionalLong number) {
    return new RegistryChanges(meta, clock, number);
  }

  /** The number that the operator has seen, or else the latest one. */
  long seenNumber(Registry registry) {
    return asOf.orElse(registry.number());
  }

  /** The map that the operator has seen, or else the latest one. */
  public ShardMap seenShards(Registry registry) {
    return registry.shardsAt(seenNumber(registry)).orElse(registry.shards());
  }

  /** The latest registry. Empty if {@code meta} has no leader. */
  public CompletionStage<Optional<Registry>> read() {
    return meta.read(LIMIT);
  }

  /** Continues with an answer of {@code meta} or of the planner. If there is none, the request is not applied. */
  public static <T> CompletionStage<AdminReply> with(CompletionStage<Optional<T>> answer, Function<T, CompletionStage<AdminReply>> next) {
    return answer.thenCompose(known -> known.map(next).orElseGet(ClusterAdmin.NO_META_LEADER::now));
  }

  public CompletionStage<AdminReply> execute(RegistryCommand command) {
    return meta.execute(asOf.isPresent() ? new RegistryCommand.AsOf(asOf.getAsLong(), command) : command, LIMIT).thenApply(AdminReply::of);
  }

  /** Executes the command. Then passes each new registry to {@code outcome}, as long as that returns {@link AdminReply.InProgress}. */
  public CompletionStage<AdminReply> execute(RegistryCommand command, Duration wait, Function<Registry, AdminReply> outcome) {
    long untilNanos = clock.nanos() + wait.toNanos();
    return execute(command).thenCompose(reply -> reply instanceof AdminReply.Done
        ? read().thenCompose(first -> first.map(registry -> await(registry, untilNanos, outcome))
            .orElseGet(new AdminReply.OutcomeUnknown("the group meta did not reply in time; the change continues")::now))
        : reply.now());
  }

  private CompletionStage<AdminReply> await(Registry registry, long untilNanos, Function<Registry, AdminReply> outcome) {
    AdminReply reply = outcome.apply(registry);
    Duration left = Duration.ofNanos(untilNanos - clock.nanos());
    return reply instanceof AdminReply.InProgress && left.isPositive()
        ? meta.readNewerThan(registry.number(), left).thenCompose(news -> news.map(newer -> await(newer, untilNanos, outcome)).orElseGet(reply::now))
        : reply.now();
  }
}
