package io.flotilla.cluster.register;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.node.BackupPart;
import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Gatherers;

/** The registers in a backup. Each is of its own moment. */
public final class RegisterPart implements BackupPart {
  /** Far below what a proposer admits, so that clients are still served. */
  private static final int AT_ONCE = 64;

  @Since(3)
  record SavedRegister(String name, byte[] value, long version) {
    static final RecordCodec<SavedRegister> CODEC = RecordCodec.of(SavedRegister.class);
  }

  /** Writes a register, whose version then is at least this one. */
  public interface Writer {
    CompletionStage<RegisterReply> write(RegisterRequest.Put put, long leastVersion);
  }

  private final RegisterClient client;
  private final Writer writer;

  public RegisterPart(RegisterClient client, Writer writer) {
    this.client = client;
    this.writer = writer;
  }

  @Override
  public String name() {
    return "registers";
  }

  @Override
  public CompletionStage<Boolean> hasData() {
    return client.list().thenApply(reply -> !(reply instanceof RegisterReply.Listed listed && listed.names().isEmpty()));
  }

  @Override
  public CompletionStage<Pages> save(UUID id) {
    return client.list().thenApply(reply -> {
      if (!(reply instanceof RegisterReply.Listed listed)) {
        throw refusalOf(reply);
      }
      Iterator<List<String>> pages = listed.names().stream().gather(Gatherers.windowFixed(AT_ONCE)).iterator();
      return () -> nextPage(pages);
    });
  }

  private CompletionStage<List<byte[]>> nextPage(Iterator<List<String>> pages) {
    if (!pages.hasNext()) {
      return completedFuture(List.of());
    }
    return Asks.gather(pages.next().stream().map(this::read)).thenCompose(found -> {
      List<byte[]> records = found.stream().flatMap(Optional::stream).map(SavedRegister.CODEC::encode).toList();
      return records.isEmpty() ? nextPage(pages) : completedFuture(records);
    });
  }

  private CompletionStage<Optional<SavedRegister>> read(String name) {
    return client.execute(new RegisterRequest.Get(name)).thenApply(reply -> {
      if (reply instanceof RegisterReply.Found(var value, long version)) {
        return Optional.of(new SavedRegister(name, value, version));
      }
      if (reply instanceof RegisterReply.NotFound) {
        return Optional.empty();
      }
      throw refusalOf(reply);
    });
  }

  @Override
  public CompletionStage<Loaded> load(Load load) {
    return inTurns(load.records(), record -> load(PartRefusal.decode(SavedRegister.CODEC, record), load.unusedNumber()))
        .thenApply(_ -> Loaded.after(load));
  }

  private static <T> CompletionStage<?> inTurns(List<T> items, Function<T, CompletionStage<Boolean>> step) {
    CompletionStage<?> done = completedFuture(null);
    for (List<T> some : items.stream().gather(Gatherers.windowFixed(AT_ONCE)).toList()) {
      done = done.thenCompose(_ -> Asks.gather(some.stream().map(step)));
    }
    return done;
  }

  /** The former cluster has given out further versions after the backup, so the version jumps. */
  private CompletionStage<Boolean> load(SavedRegister saved, long unusedVersion) {
    RegisterRequest.Put create = new RegisterRequest.Put(saved.name, saved.value, OptionalLong.of(0));
    return writer.write(create, Math.max(saved.version + 1, unusedVersion)).thenCompose(reply -> {
      if (reply instanceof RegisterReply.Written) {
        return completedFuture(true);
      }
      if (!(reply instanceof RegisterReply.VersionMismatch)) {
        throw refusalOf(reply);
      }
      return read(saved.name).thenApply(found -> {
        if (found.filter(other -> Arrays.equals(other.value, saved.value)).isEmpty()) {
          throw PartRefusal.lasting("the register '%s' exists with another value; delete it".formatted(saved.name));
        }
        return true;
      });
    });
  }

  @Override
  public CompletionStage<?> raiseNumbers(long unusedNumber) {
    return client.list().thenCompose(reply -> {
      if (reply instanceof RegisterReply.Listed listed) {
        return inTurns(listed.names(), name -> raise(name, unusedNumber)).thenApply(_ -> true);
      }
      throw refusalOf(reply);
    });
  }

  /** The condition keeps the write from undoing that of a client. */
  private CompletionStage<Boolean> raise(String name, long unusedVersion) {
    return read(name).thenCompose(found -> {
      if (found.isEmpty() || found.get().version >= unusedVersion) {
        return completedFuture(true);
      }
      RegisterRequest.Put same = new RegisterRequest.Put(name, found.get().value, OptionalLong.of(found.get().version));
      return writer.write(same, unusedVersion).thenCompose(reply -> {
        if (reply instanceof RegisterReply.Written || reply instanceof RegisterReply.VersionMismatch) {
          return raise(name, unusedVersion);
        }
        throw refusalOf(reply);
      });
    });
  }

  private static PartRefusal refusalOf(RegisterReply reply) {
    if (reply instanceof RegisterReply.Invalid || reply instanceof RegisterReply.TooLarge) {
      return PartRefusal.lasting("a register breaks the limits of names and values");
    }
    return PartRefusal.temporary(reply instanceof RegisterReply.NotApplied(var reason) ? reason.message()
        : "the nodes that store the registers do not reply in time");
  }
}
