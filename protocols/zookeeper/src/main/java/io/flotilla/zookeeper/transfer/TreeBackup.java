package io.flotilla.zookeeper.transfer;

import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.gateway.TreeOutcome;
import io.flotilla.zookeeper.tree.SavedZnode;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeQuery;
import io.flotilla.zookeeper.tree.TreeReply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Reads the znodes of one moment, while clients go on writing. One page may be read at a time. */
public final class TreeBackup {
  private static final Duration LIMIT = Duration.ofSeconds(15);

  private final TreeClient tree;
  private final ZnodeLimits limits;
  private final long token;
  private OptionalLong zxid = OptionalLong.empty();
  private Optional<String> lastPath = Optional.empty();

  public sealed interface Step {}

  /** The next znodes, each parent before its children. The list is empty after the last one. */
  public record Page(long zxid, List<SavedZnode> znodes) implements Step {}

  /** An operator must change something first. */
  public record Refused(String reason) implements Step {}

  /** Another attempt may succeed. */
  public record Failed(String reason) implements Step {}

  /** The moment is gone, so only another backup may succeed. */
  public record Lost(String reason) implements Step {}

  /** The token must be random. The caller must {@link #end} the backup. */
  public TreeBackup(TreeClient tree, ZnodeLimits limits, long token) {
    this.tree = tree;
    this.limits = limits;
    this.token = token;
  }

  /** Fixes the moment, and reads the first page. */
  public CompletionStage<Step> firstPage() {
    return tree.send(new TreeCommand.KeepView(token), true, LIMIT).thenCompose(outcome ->
        outcome instanceof TreeOutcome.Replied(TreeReply.Done _) ? nextPage() : CompletableFuture.completedFuture(stepOf(outcome)));
  }

  /** Asks the leader, because a follower loses its view when it installs a snapshot. */
  public CompletionStage<Step> nextPage() {
    return tree.ask(new TreeQuery.ReadView(token, lastPath, limits.maxBytes()), Kind.LEADER_QUERY, LIMIT).thenApply(this::stepOf);
  }

  /** Continues what another instance with the same token has begun. The caller must compare the zxids of the pages. */
  public CompletionStage<Step> pageAfter(String path) {
    lastPath = Optional.of(path);
    return nextPage();
  }

  private Step stepOf(TreeOutcome outcome) {
    return switch (outcome) {
      case TreeOutcome.Replied(TreeReply.ViewPage page) -> onPage(page);
      case TreeOutcome.Replied(TreeReply.ViewLost(var reason)) -> lacksView(reason);
      case TreeOutcome.Replied(TreeReply.ZnodeTooLarge(var path, long bytes)) -> new Refused(limits.tooLarge(path, bytes));
      case TreeOutcome.Replied(TreeReply.Importing _) ->
          new Refused("an import into ZooKeeper's tree is in progress; to abort it, run: flotilla zk give-up");
      case TreeOutcome.Replied _, TreeOutcome.Full _, TreeOutcome.Unknown _ ->
          new Failed("the group %s does not respond".formatted(TreeClient.GROUP));
    };
  }

  /** Otherwise the pages of a new leader could show another moment. */
  private Step onPage(TreeReply.ViewPage page) {
    if (zxid.orElse(page.zxid()) != page.zxid()) {
      return lacksView("its leader has those of another moment");
    }
    zxid = OptionalLong.of(page.zxid());
    if (!page.znodes().isEmpty()) {
      lastPath = Optional.of(page.znodes().getLast().path());
    }
    return new Page(page.zxid(), page.znodes());
  }

  private static Step lacksView(String reason) {
    return new Lost("the group %s lacks the znodes of the backup's moment: %s".formatted(TreeClient.GROUP, reason));
  }

  /** Frees the view. May be called more than once, and from any thread. */
  public CompletionStage<?> end() {
    return tree.send(new TreeCommand.ReleaseView(token), true, LIMIT);
  }
}
