package io.flotilla.files.node;

import io.flotilla.cluster.machines.MachineClient;
import io.flotilla.cluster.machines.MachineClient.Result;
import io.flotilla.cluster.quota.QuotaUse;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.files.namespace.Amendment;
import io.flotilla.files.namespace.Chunk;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.Proposal;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.platform.FilePlatform;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Blocking calls of the namespace. Each is linearizable, and throws a {@link StoreException} unless it succeeds. Thread-safe. */
public final class NamespaceClient {
  public static final String KIND = "files";
  public static final String GROUP = GroupKinds.firstGroupOf(KIND);

  private static final Duration SNAPSHOT_PAUSE = Duration.ofMillis(100);

  private final MachineClient machine;
  private final Duration replyLimit;
  private final FilePlatform platform;
  private final FileSettings settings;
  private final BucketGrowth growth;

  NamespaceClient(MachineClient machine, FilePlatform platform, FileSettings settings, BucketGrowth growth) {
    this.machine = machine;
    this.replyLimit = settings.requestTimeout().multipliedBy(2);
    this.platform = platform;
    this.settings = settings;
    this.growth = growth;
  }

  public BucketGrowth growth() {
    return growth;
  }

  /** Repeats the command while a snapshot keeps its bucket from changing. */
  public <R extends NamespaceReply> R execute(NamespaceCommand command, Class<R> replyType) {
    long startNanos = platform.threads().nanos();
    while (true) {
      try {
        return replyType.cast(executeWithinQuota(command));
      } catch (StoreException failure) {
        if (failure.refusal() != Refusal.FROZEN || platform.threads().hasPassed(settings.requestTimeout(), startNanos)) {
          throw failure;
        }
        platform.threads().sleep(SNAPSHOT_PAUSE);
      }
    }
  }

  /** Returns the number of objects. The namespace completes a snapshot by itself, so a failure of this wait leaves the outcome unknown. */
  public long awaitSnapshot(long id) {
    try {
      while (true) {
        byte[] query = NamespaceQuery.CODEC.encode(new NamespaceQuery.GetSnapshot(id));
        CompletionStage<Result> result = machine.queryNow(query, settings.requestTimeout())
            .thenApply(answer -> answer instanceof Result.NotApplied refused ? new Result.Unknown(refused.detail()) : answer);
        if (await(result, Refusal.OUTCOME_UNKNOWN) instanceof NamespaceReply.SnapshotState(_, var objects) && objects.isPresent()) {
          return objects.get();
        }
        platform.threads().sleep(SNAPSHOT_PAUSE);
      }
    } catch (CancellationException _) {
      throw Refusal.OUTCOME_UNKNOWN.because("the node is stopping");
    }
  }

  /** Only the namespace can tell whether a command that a quota would stop replaces as much as it adds. */
  private NamespaceReply executeWithinQuota(NamespaceCommand command) {
    Optional<QuotaUse> quota = growth.obstacleTo(bareOf(command));
    return executeOnce(quota.isPresent() ? new NamespaceCommand.WithinQuota(quota.get(), command) : command);
  }

  private NamespaceReply executeOnce(NamespaceCommand command) {
    byte[] bytes = Proposal.CODEC.encode(new Proposal(settings.holdTime().toMillis(), platform.wallClock().millis(), command));
    NamespaceCommand bare = bareOf(command);
    boolean endsHold = bare instanceof NamespaceCommand.Amend(_, _, Amendment.SetLegalHold(boolean isOn)) && !isOn;
    CompletionStage<Result> result = bare instanceof NamespaceCommand.Reclaiming || endsHold
        ? machine.proposeReclaiming(bytes, settings.requestTimeout()) : machine.propose(bytes, settings.requestTimeout());
    return await(result, Refusal.OUTCOME_UNKNOWN);
  }

  private static NamespaceCommand bareOf(NamespaceCommand command) {
    return switch (command) {
      case NamespaceCommand.WithinQuota within   -> bareOf(within.command());
      case NamespaceCommand.Attempted attempted  -> bareOf(attempted.command());
      case NamespaceCommand.WithoutAdmin limited -> limited.command();
      default                                -> command;
    };
  }

  public <R extends NamespaceReply> R ask(NamespaceQuery query, Class<R> replyType) {
    byte[] bytes = NamespaceQuery.CODEC.encode(query);
    CompletionStage<Result> result = query instanceof NamespaceQuery.ReadBackup
        ? machine.queryLeader(bytes, settings.requestTimeout()) : machine.queryNow(bytes, settings.requestTimeout());
    return replyType.cast(await(result, Refusal.UNAVAILABLE));
  }

  private NamespaceReply await(CompletionStage<Result> stage, Refusal ifUnknown) {
    CompletableFuture<Result> result = stage.toCompletableFuture();
    try {
      if (!platform.threads().await(result, replyLimit)) {
        throw ifUnknown.because("%s did not reply in time", GROUP);
      }
    } catch (CancellationException _) {
      throw ifUnknown.because("the node is stopping");
    }
    return switch (result.join()) {
      case Result.Replied(var bytes)        -> accepted(NamespaceReply.CODEC.decodeTrusted(bytes));
      case Result.NotApplied refused        -> throw exceptionFor(refused);
      case Result.TooLarge(var detail)      -> throw new StoreException(Refusal.TOO_LARGE, detail);
      case Result.Unknown(var detail)       -> throw new StoreException(ifUnknown, detail);
      case Result.Thrown(var detail)        -> throw new IllegalStateException(detail);
      case Result.VersionTooLow(var detail) -> throw new IllegalStateException(detail);
      case Result.StampReused(var detail)   -> throw new IllegalStateException(detail);
      case Result.ReplyTooLarge(var detail) -> throw new IllegalStateException(detail);
    };
  }

  private static StoreException exceptionFor(Result.NotApplied refused) {
    return refused.isOverloaded() ? StoreException.overloaded(refused.detail())
        : new StoreException(refused.isFull() ? Refusal.FULL : Refusal.UNAVAILABLE, refused.detail());
  }

  private static NamespaceReply accepted(NamespaceReply reply) {
    if (reply instanceof NamespaceReply.Refused(var refusal, var message)) {
      throw refusal == Refusal.NEEDS_UPGRADE
          ? Refusal.NEEDS_UPGRADE.because("this needs a higher level than the cluster has; run 'flotilla upgrade finish'")
          : new StoreException(refusal, message);
    }
    return reply;
  }

  public Optional<Chunk> chunk(long id) {
    return ask(new NamespaceQuery.GetChunk(id), NamespaceReply.ChunkState.class).chunk();
  }

  /** Returns the chunk after the command, unless it has left the namespace. */
  public Optional<Chunk> seal(long id) {
    return execute(new NamespaceCommand.Seal(id), NamespaceReply.ChunkState.class).chunk();
  }

  /** For a sealed chunk, the result has at least the pieces that are live when the call returns. */
  public List<Piece> livePieces(long chunk) {
    List<Piece> pieces = new ArrayList<>();
    NamespaceReply.PiecePage page;
    do {
      page = ask(new NamespaceQuery.ListPieces(chunk, pieces.isEmpty() ? 0 : pieces.getLast().offset() + 1), NamespaceReply.PiecePage.class);
      pieces.addAll(page.pieces());
    } while (page.hasMore());
    return pieces;
  }
}
