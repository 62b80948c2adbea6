package io.flotilla.files.node;

import io.flotilla.cluster.machines.MachineClient;
import io.flotilla.cluster.machines.MachineClient.Result;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.files.namespace.Amendment;
import io.flotilla.files.namespace.Chunk;
import io.flotilla.files.namespace.NamespaceMachine;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.Proposal;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.namespace.TableCommand;
import io.flotilla.files.namespace.TableQuery;
import io.flotilla.files.namespace.TableReply;
import io.flotilla.files.platform.FilePlatform;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;

/** Blocking calls of the namespace. Each is linearizable, and throws a {@link StoreException} unless it succeeds. Thread-safe. */
public final class NamespaceClient {
  public static final String KIND = "files";
  public static final String GROUP = GroupKinds.firstGroupOf(KIND);

  private static final Duration SNAPSHOT_PAUSE = Duration.ofMillis(100);
  private static final int LEVEL_3 = 3;
  private static final int LEVEL_4 = 4;

  private final MachineClient machine;
  private final Duration replyLimit;
  private final FilePlatform platform;
  private final FileSettings settings;
  private final IntSupplier folderLevel;

  NamespaceClient(MachineClient machine, FilePlatform platform, FileSettings settings, IntSupplier folderLevel) {
    this.machine = machine;
    this.replyLimit = settings.requestTimeout().multipliedBy(2);
    this.platform = platform;
    this.settings = settings;
    this.folderLevel = folderLevel;
  }

  /** An upgrade raises the group later than the node's folder. */
  public boolean mayBeAtLevel3() {
    return folderLevel.getAsInt() >= LEVEL_3;
  }

  public boolean mayBeAtLevel4() {
    return folderLevel.getAsInt() >= LEVEL_4;
  }

  /** Sends the bare command while the namespace is below level 3. */
  public <R extends TableReply> R executeAttempt(TableCommand.Attempted attempted, Class<R> replyType) {
    if (mayBeAtLevel3()) {
      try {
        return execute(attempted, replyType);
      } catch (StoreException failure) {
        if (failure.refusal() != Refusal.NEEDS_UPGRADE) {
          throw failure;
        }
      }
    }
    return execute(attempted.command(), replyType);
  }

  /** Repeats the command while a snapshot keeps its bucket from changing. */
  public <R extends TableReply> R execute(TableCommand command, Class<R> replyType) {
    long startNanos = platform.threads().nanos();
    while (true) {
      try {
        return executeOnce(command, replyType);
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
        byte[] query = TableQuery.CODEC.encode(new TableQuery.GetSnapshot(id));
        CompletionStage<Result> result = machine.queryNow(query, settings.requestTimeout())
            .thenApply(answer -> answer instanceof Result.NotApplied(var detail, _) ? new Result.Unknown(detail) : answer);
        if (await(result, Refusal.OUTCOME_UNKNOWN) instanceof TableReply.SnapshotState(_, var objects) && objects.isPresent()) {
          return objects.get();
        }
        platform.threads().sleep(SNAPSHOT_PAUSE);
      }
    } catch (CancellationException _) {
      throw Refusal.OUTCOME_UNKNOWN.because("the node is stopping");
    }
  }

  private <R extends TableReply> R executeOnce(TableCommand command, Class<R> replyType) {
    byte[] bytes = Proposal.CODEC.encode(new Proposal(settings.holdTime().toMillis(), platform.wallClock().millis(), command));
    TableCommand bare = bareOf(command);
    boolean endsHold = bare instanceof TableCommand.Amend(_, _, Amendment.SetLegalHold(boolean isOn)) && !isOn;
    CompletionStage<Result> result = bare instanceof TableCommand.Reclaiming || endsHold
        ? machine.proposeReclaiming(bytes, settings.requestTimeout()) : machine.propose(bytes, settings.requestTimeout());
    return replyType.cast(await(result, Refusal.OUTCOME_UNKNOWN));
  }

  private static TableCommand bareOf(TableCommand command) {
    return switch (command) {
      case TableCommand.Attempted attempted  -> bareOf(attempted.command());
      case TableCommand.WithoutAdmin limited -> limited.command();
      default                                -> command;
    };
  }

  public <R extends TableReply> R ask(TableQuery query, Class<R> replyType) {
    return replyType.cast(await(machine.queryNow(TableQuery.CODEC.encode(query), settings.requestTimeout()), Refusal.UNAVAILABLE));
  }

  /** Empty if the replica is an older program. */
  public <R extends TableReply> Optional<R> askIfKnown(TableQuery query, Class<R> replyType) {
    try {
      return Optional.of(ask(query, replyType));
    } catch (StoreException failure) {
      if (failure.refusal() != Refusal.NEEDS_UPGRADE) {
        throw failure;
      }
      return Optional.empty();
    }
  }

  private TableReply await(CompletionStage<Result> stage, Refusal ifUnknown) {
    CompletableFuture<Result> result = stage.toCompletableFuture();
    try {
      if (!platform.threads().await(result, replyLimit)) {
        throw ifUnknown.because("%s did not reply in time", GROUP);
      }
    } catch (CancellationException _) {
      throw ifUnknown.because("the node is stopping");
    }
    return switch (result.join()) {
      case Result.Replied(var bytes)        -> accepted(TableReply.CODEC.decodeTrusted(bytes));
      case Result.NotApplied refused        -> throw new StoreException(refused.isFull() ? Refusal.FULL : Refusal.UNAVAILABLE, refused.detail());
      case Result.TooLarge(var detail)      -> throw new StoreException(Refusal.TOO_LARGE, detail);
      case Result.Unknown(var detail)       -> throw new StoreException(ifUnknown, detail);
      case Result.Thrown(var detail)        -> throw new IllegalStateException(detail);
      case Result.ReplyTooLarge(var detail) -> throw new IllegalStateException(detail);
    };
  }

  private static TableReply accepted(TableReply reply) {
    if (reply instanceof TableReply.Refused(var refusal, var message)) {
      // Only the text says so if the group is below level 3, or if its replica runs release 1.1.0.
      boolean needsUpgrade = refusal == Refusal.NEEDS_UPGRADE || message.startsWith(NamespaceMachine.CANNOT_READ);
      throw needsUpgrade
          ? Refusal.NEEDS_UPGRADE.because("this needs a higher level than the cluster has; run 'flotilla upgrade finish'")
          : new StoreException(refusal, message);
    }
    return reply;
  }

  public Optional<Chunk> chunk(long id) {
    return ask(new TableQuery.GetChunk(id), TableReply.ChunkState.class).chunk();
  }

  /** Returns the chunk after the command, unless it has left the namespace. */
  public Optional<Chunk> seal(long id) {
    return execute(new TableCommand.Seal(id), TableReply.ChunkState.class).chunk();
  }

  /** For a sealed chunk, the result has at least the pieces that are live when the call returns. */
  public List<Piece> livePieces(long chunk) {
    List<Piece> pieces = new ArrayList<>();
    TableReply.PiecePage page;
    do {
      page = ask(new TableQuery.ListPieces(chunk, pieces.isEmpty() ? 0 : pieces.getLast().offset() + 1), TableReply.PiecePage.class);
      pieces.addAll(page.pieces());
    } while (page.hasMore());
    return pieces;
  }
}
