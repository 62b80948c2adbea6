package io.flotilla.simulation.scenario.restore;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.backup.calls.ClusterCalls;
import io.flotilla.backup.create.NewBackup;
import io.flotilla.backup.repository.DamagedException;
import io.flotilla.backup.repository.FolderStorage;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.repository.PackCheck;
import io.flotilla.backup.repository.Repository;
import io.flotilla.backup.restore.ClusterRestore;
import io.flotilla.backup.restore.OpenedBackup;
import io.flotilla.backup.restore.VerifiedBackup;
import io.flotilla.simulation.cluster.ClusterSimulation;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import io.flotilla.text.KnownTexts;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes two backups of a cluster while clients write to all its services, and restores the last one into another cluster.
 * Meanwhile, nodes fail and the commands are killed. From the moment at which a restored node serves clients, each service
 * must have a state that it had during that backup.
 */
public final class RestoreSwarm {
  private static final String WHOLE = "Listed backups are whole";
  private static final String REPEATABLE = "The same command continues";
  private static final Duration CHAOS = Duration.ofSeconds(6);
  private static final int PACK_BYTES = 200;
  private static final int KILLS = 3;

  /** The work of a command. */
  private interface Work {
    void run(SimulatedCommand command, Repository repository) throws IOException, InterruptedException;
  }

  private final World world;
  private final RandomGenerator random;
  private final FolderStorage folder;
  private final Map<String, Instant> fileTimes = new HashMap<>();
  private final List<Ledger> ledgers = new ArrayList<>();
  /** For the newest backup, by the number of the ledger. */
  private List<Ledger.Span> spans = List.of();
  private boolean isWriting = true;

  private RestoreSwarm(World world, Path root) {
    this.world = world;
    random = world.newRandom();
    folder = new FolderStorage(root);
  }

  /** The repository is a real temporary folder. It has no effect on the order of events. */
  public static Scenario scenario() {
    return new Scenario("SWARM22", "BackupOfAllServices", world -> {
      try {
        Path root = Files.createTempDirectory("flotilla-simulation-");
        try {
          new RestoreSwarm(world, root).play();
        } finally {
          delete(root);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }

  private static void delete(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  private void play() throws IOException {
    FullCluster source = new FullCluster(world, ClusterSimulation.of(world, 3, 3, 2), List.of("n1", "n2", "n3"), false);
    source.untilDone(node -> source.files.on(node.id(), service -> {
      service.objects().createBucket(Shelves.BUCKET);
      return true;
    }));
    new Shelves(source).all().forEach(shelf -> ledgers.add(new Ledger(source, shelf)));
    ledgers.forEach(Ledger::fill);
    List<CompletableFuture<Void>> writers = ledgers.stream().map(this::keepWriting).toList();
    backUp(source, () -> new SimulatedCommand(source, Integer.MAX_VALUE, _ -> false));
    source.disturb(CHAOS);
    backUp(source, commandsFor(source, 45));
    isWriting = false;
    writers.forEach(world.kernel()::await);
    source.awaitCalm();
    source.nodes.forEach(Node::crash);
    restore(new FullCluster(world, source.cluster.foreign("n4", "n5", "n6"), List.of("n4", "n5", "n6"), true));
  }

  private CompletableFuture<Void> keepWriting(Ledger ledger) {
    return inFiber(() -> {
      while (isWriting) {
        ledger.step();
        world.advance(Duration.ofMillis(random.nextInt(1_000)));
      }
    });
  }

  private CompletableFuture<Void> inFiber(Runnable work) {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    world.kernel().go("client", () -> {
      work.run();
      ended.complete(null);
    });
    return ended;
  }

  /** Repeats the command until the repository has one more backup. A command may fail while nodes do. */
  private void backUp(FullCluster source, Supplier<SimulatedCommand> commands) throws IOException {
    Repository repository = new Repository(folder);
    int before = repository.ids().size();
    long untilNanos = world.nowNanos() + FullCluster.LIMIT.toNanos();
    while (repository.ids().size() == before) {
      require(world.nowNanos() < untilNanos, FullCluster.PROGRESS, "no backup succeeds");
      List<Integer> steps = ledgers.stream().map(Ledger::doneSteps).toList();
      run(commands.get(), (command, own) -> {
        NewBackup backup = new NewBackup(new SimulatedPartCalls(source, command), new NewBackup.Options(Set.of(), false, true), command);
        backup.announce(backup.intoRepository(own, false, PACK_BYTES, _ -> { }).contents());
      }).ifPresent(failure -> {
        world.line("the backup has failed: %s", failure);
        world.advance(Duration.ofSeconds(1));
      });
      spans = IntStream.range(0, ledgers.size()).mapToObj(number -> ledgers.get(number).since(steps.get(number))).toList();
      requireWhole(repository);
    }
  }

  private static void requireWhole(Repository repository) throws IOException {
    for (String id : repository.ids()) {
      try {
        Manifest backup = repository.manifest(id);
        repository.data(backup).close();
        repository.index(backup).close();
        require(new PackCheck(repository, true, _ -> { }).badPacksOf(backup).isEmpty(), WHOLE, "%s has a bad pack", id);
      } catch (DamagedException damaged) {
        throw new LawBroken(WHOLE, damaged.getMessage());
      }
    }
  }

  private void restore(FullCluster target) throws IOException {
    CompletableFuture<Void> checked = inFiber(() -> {
      while (!target.hasOpenNode()) {
        world.advance(Duration.ofMillis(10));
      }
      check(target);
    });
    target.disturb(CHAOS.multipliedBy(2));
    Supplier<SimulatedCommand> commands = commandsFor(target, 100);
    while (!restoreOnce(target, commands.get())) {
      world.line("repeat the restore");
    }
    target.awaitCalm();
    require(world.kernel().until(checked::isDone, FullCluster.LIMIT), REPEATABLE, "the cluster stays closed");
    new Shelves(target).all().forEach(shelf -> target.untilDone(node -> shelf.put().send(node, "new", "text")));
  }

  /** The first ones die at a random step. Each milestone may end one more. */
  private Supplier<SimulatedCommand> commandsFor(FullCluster cluster, int usualSteps) {
    Iterator<Integer> lives = random.ints(random.nextInt(KILLS), 0, usualSteps).iterator();
    Set<String> reached = new HashSet<>();
    return () -> new SimulatedCommand(cluster, lives.hasNext() ? lives.next() : Integer.MAX_VALUE,
        milestone -> reached.add(milestone) && random.nextBoolean());
  }

  /** Returns false if the command was killed. */
  private boolean restoreOnce(FullCluster target, SimulatedCommand process) throws IOException {
    Optional<String> failure = run(process, (command, repository) -> {
      ClusterCalls calls = new ClusterCalls(new SimulatedKeyCalls(target, command), new SimulatedPartCalls(target, command),
          new SimulatedTreeCalls(command), new SimulatedEtcdCalls(command));
      try (OpenedBackup backup = OpenedBackup.of(repository, Optional.empty())) {
        new ClusterRestore(calls, VerifiedBackup.withFiles(backup, new VerifiedBackup.Options(Set.of(), true, false), command), command).run();
      }
    });
    require(failure.stream().allMatch(KnownTexts::isAlreadyRestored), REPEATABLE, "the restore is refused: %s", failure);
    return process.isAlive();
  }

  private void check(FullCluster target) {
    List<Shelf> copies = new Shelves(target).all();
    for (int number = 0; number < ledgers.size(); number++) {
      ledgers.get(number).check(target, copies.get(number), spans.get(number));
    }
  }

  /** Returns the command's message if it has failed by itself. */
  private Optional<String> run(SimulatedCommand command, Work work) throws IOException {
    try {
      work.run(command, new Repository(new CommandStorage(folder, command, fileTimes)));
    } catch (SimulatedCommand.Killed _) {
      world.event("kill the command");
    } catch (CommandFailedException failure) {
      return Optional.of(failure.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
    return Optional.empty();
  }
}
