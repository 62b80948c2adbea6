package io.flotilla.cli.store;

import io.flotilla.cli.common.Processes;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The command that runs under a lock, with the processes that it starts. None of them may outlive the lock.
 *
 * <p>The command gets a process group of its own, so that its orphans can be found. On a terminal it stays in the group of this process,
 * because it could not ask for a password otherwise. Then its orphans are known by the lease in their environment.
 */
final class GuardedCommand implements AutoCloseable {
  static final String LEASE = "FLOTILLA_LEASE";

  /** The launcher replaces LC_ALL, and passes the caller's value in this property. */
  private static final String CALLERS_LOCALE = "flotilla.caller.locale";
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);

  private final Process process;
  private final String mark;
  private final boolean hasOwnGroup;
  private final Watchdog watchdog;
  private final Set<ProcessHandle> signalled = new HashSet<>();

  private GuardedCommand(Process process, String mark, boolean hasOwnGroup, Watchdog watchdog) {
    this.process = process;
    this.mark = mark;
    this.hasOwnGroup = hasOwnGroup;
    this.watchdog = watchdog;
  }

  /** {@code environment} must have {@link #LEASE}. */
  static GuardedCommand start(List<String> command, Map<String, String> environment) throws IOException {
    Optional<String> setsid = Processes.hasTerminal() ? Optional.empty() : Processes.onPath("setsid");
    if (!command.getFirst().contains("/") && Processes.onPath(command.getFirst()).isEmpty()) {
      throw new IOException("Cannot run program \"%s\": it is not on the PATH".formatted(command.getFirst()));
    }
    ProcessBuilder builder = new ProcessBuilder(Stream.concat(setsid.stream(), command.stream()).toList()).inheritIO();
    builder.environment().putAll(environment);
    Optional.ofNullable(System.getProperty(CALLERS_LOCALE))
        .ifPresent(locale -> builder.environment().compute("LC_ALL", (_, _) -> locale.isEmpty() ? null : locale));
    String mark = LEASE + "=" + environment.get(LEASE);
    Watchdog watchdog = Watchdog.start(mark);
    Process process = builder.start();
    watchdog.guard(process);
    return new GuardedCommand(process, mark, setsid.isPresent(), watchdog);
  }

  CompletableFuture<Process> onExit() {
    return process.onExit();
  }

  /** Sends SIGTERM to the command and to all that it has started. */
  void terminate() {
    signalled.addAll(members(process.isAlive()));
    signalled.forEach(ProcessHandle::destroy);
  }

  /** Completes when all that got SIGTERM have ended. A script ends at once, while the program that it started may still clean up. */
  CompletableFuture<Void> onExitOfAll() {
    List<ProcessHandle> all = List.copyOf(signalled);
    return CompletableFuture.runAsync(() -> {
      while (all.stream().anyMatch(Processes::isAlive)) {
        LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
      }
    }, Thread::startVirtualThread);
  }

  /** Ends what is left: by SIGTERM unless that was sent, and by SIGKILL after the grace. */
  void end(Duration grace) {
    boolean isEarly = process.isAlive() || !signalled.isEmpty();
    if (signalled.isEmpty()) {
      terminate();
    }
    long deadline = System.nanoTime() + grace.toNanos();
    while (signalled.stream().anyMatch(Processes::isAlive) && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
    }
    Stream.concat(signalled.stream(), members(isEarly).stream()).forEach(ProcessHandle::destroyForcibly);
  }

  /** A daemon has left the group on purpose. It stays if the command has ended by itself, because starting it may be the command's job. */
  private List<ProcessHandle> members(boolean withDaemons) {
    OptionalLong group = hasOwnGroup ? OptionalLong.of(process.pid()) : Processes.groupOf(ProcessHandle.current());
    Stream<ProcessHandle> orphans = ProcessHandle.allProcesses().filter(other -> {
      boolean isInGroup = group.isPresent() && Processes.groupOf(other).equals(group);
      return (isInGroup && hasOwnGroup) || ((isInGroup || withDaemons) && Processes.hasInEnvironment(other, mark));
    });
    return Stream.of(Stream.of(process.toHandle()), process.descendants(), orphans).flatMap(some -> some).distinct().toList();
  }

  @Override
  public void close() {
    watchdog.dismiss();
  }
}
