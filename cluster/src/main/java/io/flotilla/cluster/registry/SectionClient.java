package io.flotilla.cluster.registry;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.client.LevelClient;
import io.flotilla.cluster.registry.SectionReply.Answered;
import io.flotilla.cluster.registry.SectionReply.LevelTooLow;
import io.flotilla.cluster.registry.SectionReply.Silent;
import io.flotilla.codec.Level;
import io.flotilla.raft.machine.SectionedStateMachine;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Sends requests to one section of {@code meta}, but not below its level, where the registry would get them. Thread-safe. */
public final class SectionClient {
  private final GroupClient groups;
  private final MetaSection section;
  private final Duration limit;
  /** The highest level that {@code meta} has reported, or 0. */
  private final AtomicInteger known = new AtomicInteger();

  public SectionClient(GroupClient groups, MetaSection section, Duration limit) {
    this.groups = groups;
    this.section = section;
    this.limit = limit;
  }

  /** The cluster's level, if it has the section and also reaches {@code needed}. */
  public CompletionStage<SectionReply<Integer>> level(int needed) {
    int lowest = Math.max(needed, section.level);
    return new LevelClient(groups).read(Registry.META).thenApply(read -> read.map(level -> known.accumulateAndGet(level, Math::max))
        .<SectionReply<Integer>>map(level -> level < lowest ? new LevelTooLow<>(lowest, level) : new Answered<>(level)).orElseGet(Silent::new));
  }

  /** For work that must not begin without the section. */
  public CompletionStage<SectionReply<Integer>> level() {
    return level(section.level);
  }

  /** Whether the latest known level lacks the section. It sends nothing. */
  public boolean isLevelTooLow() {
    return known.get() > 0 && !section.existsAt(known.get());
  }

  public <T> CompletionStage<SectionReply<T>> read(Function<byte[], T> decode) {
    return send(GroupRequest.Kind.QUERY, new byte[0], decode);
  }

  public <T> CompletionStage<SectionReply<T>> send(GroupRequest.Kind kind, byte[] payload, Function<byte[], T> decode) {
    if (section.existsAt(Math.max(Level.FIRST, known.get()))) {
      return groups.send(new GroupRequest(Registry.META, kind, SectionedStateMachine.tagged(section.tag(), payload), limit, true))
          .thenApply(reply -> reply instanceof GroupReply.Answered(var result) ? new Answered<>(decode.apply(result)) : new Silent<>());
    }
    return level().thenCompose(reply -> switch (reply) {
      case Answered<Integer> _ -> send(kind, payload, decode);
      case Silent<Integer> _ -> completedFuture(new Silent<>());
      case LevelTooLow<Integer>(int needed, int level) -> completedFuture(new LevelTooLow<>(needed, level));
    });
  }
}
