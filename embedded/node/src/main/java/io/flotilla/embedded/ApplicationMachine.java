package io.flotilla.embedded;

import static java.util.Objects.requireNonNull;

import io.flotilla.embedded.ContextLoader.Code;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.CommandCheck;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.StateParts;
import io.flotilla.raft.machine.UnknownEntryException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Calls an application's machine with the application's class loader, and notes its failures. It changes no result. */
final class ApplicationMachine implements StateMachine {
  private static final String NULL_RESULT = "it has returned null";

  private final String name;
  private final MachineFailures failures;
  private final StateMachine machine;
  private final ContextLoader loader;

  ApplicationMachine(String name, Supplier<? extends StateMachine> factory, ContextLoader application,
      MachineFailures failures) {
    this.name = name;
    this.failures = failures;
    this.machine = call(application.orThatOf(factory.getClass()), "its factory", () -> requireNonNull(factory.get(), NULL_RESULT));
    this.loader = application.orThatOf(machine.getClass());
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    return serve("apply", () -> machine.apply(index, timeMillis, command));
  }

  @Override
  public Optional<byte[]> query(byte[] query) {
    return serve("query", () -> machine.query(query));
  }

  @Override
  public CommandCheck commandCheck() {
    CommandCheck check = call("commandCheck", machine::commandCheck);
    return command -> serve("refusalOf", () -> check.refusalOf(command));
  }

  @Override
  public SnapshotContent snapshot() {
    SnapshotContent content = call("snapshot", machine::snapshot);
    return out -> call("writeTo", () -> {
      requireNonNull(content, "snapshot() has returned null").writeTo(out);
      return null;
    });
  }

  @Override
  public void restore(InputStream content) throws IOException {
    call("restore", () -> {
      machine.restore(content);
      return null;
    });
  }

  @Override
  public long sizeBytes() {
    return call("sizeBytes", machine::sizeBytes);
  }

  @Override
  public Optional<Alarm> alarm() {
    return call("alarm", () -> requireNonNull(machine.alarm(), NULL_RESULT));
  }

  @Override
  public void useLevel(int level) {
    call("useLevel", () -> {
      machine.useLevel(level);
      return null;
    });
  }

  @Override
  public void useMachineVersion(int version) {
    call("useMachineVersion", () -> {
      machine.useMachineVersion(version);
      return null;
    });
  }

  /** Notes no failure, because the check reports it, and the replica continues. */
  @Override
  public void offerForCheck(StateParts parts) {
    Executor withLoader = loader.on(Runnable::run);
    withLoader.execute(() -> machine.offerForCheck(new StateParts() {
      @Override
      public void add(String part, SnapshotContent content) {
        requireNonNull(content, "content");
        parts.add(part, out -> loader.call(() -> {
          content.writeTo(out);
          return null;
        }));
      }

      @Override
      public void afterwards(Runnable release) {
        parts.afterwards(() -> withLoader.execute(release));
      }
    }));
  }

  /** Does not note an ordinary exception, because the client gets that as its reply. */
  private <T> T serve(String method, Code<T, RuntimeException> code) {
    try {
      return loader.call(code);
    } catch (Error | UnknownEntryException thrown) {
      failures.note(name, method, thrown);
      throw thrown;
    }
  }

  private <T, E extends Exception> T call(String method, Code<T, E> code) throws E {
    return call(loader, method, code);
  }

  private <T, E extends Exception> T call(ContextLoader context, String method, Code<T, E> code) throws E {
    try {
      return context.call(code);
    } catch (Throwable thrown) {
      failures.note(name, method, thrown);
      throw thrown;
    }
  }
}
