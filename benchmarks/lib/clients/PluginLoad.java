import com.sun.management.OperatingSystemMXBean;
import com.typesafe.config.ConfigFactory;
import io.flotilla.persistence.rocksdb.RocksPersistence;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;

/**
 * An application that uses only the Pekko plugins. Its arguments are a folder, the value of {@code fsync}, and runs such as
 * {@code delete:10000}. For each run, it prints the part, the number of entities, the CPU time in seconds, and the folder's size in MiB.
 */
public final class PluginLoad {
  private static final int IN_FLIGHT = 64;
  private static final OperatingSystemMXBean PROCESS = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

  /** What each entity does in an earlier run of the application, and in the measured one. {@link PluginEntity} explains the letters. */
  private enum Part {
    PERSIST("", "PP"),
    DELETE("", "PPE"),
    RECOVER("PP", ""),
    SNAPSHOT("", "PSPSOE"),
    LOAD("PSP", ""),
    PURGE("PSP", "EA"),
    RETAIN("", "PSOE");

    private final String before;
    private final String measured;

    Part(String before, String measured) {
      this.before = before;
      this.measured = measured;
    }

    /** The ids are in no order, as those of real entities. */
    String idOf(int number) {
      int entity = this == RETAIN ? number % IN_FLIGHT : number;
      return "cart|" + UUID.nameUUIDFromBytes(Integer.toString(entity).getBytes(StandardCharsets.US_ASCII));
    }
  }

  private final Path folder;
  private final String fsync;

  private PluginLoad(Path folder, String fsync) {
    this.folder = folder;
    this.fsync = fsync;
  }

  public static void main(String[] arguments) throws IOException {
    PluginLoad load = new PluginLoad(Path.of(arguments[0]), arguments[1]);
    for (String run : List.of(arguments).subList(2, arguments.length)) {
      String[] words = run.split(":", 2);
      load.measure(words[0], Integer.parseInt(words[1]));
    }
  }

  private void measure(String name, int entities) throws IOException {
    Part part = Part.valueOf(name.toUpperCase(Locale.ROOT));
    if (!part.before.isEmpty()) {
      run(part, part.before, entities);
    }
    double seconds = run(part, part.measured, entities);
    System.out.printf(Locale.ROOT, "%s %d %.3f %.3f%n", name, entities, seconds, deleteFolder() / (double) (1 << 20));
  }

  /** Returns the CPU time in seconds, from the opening of the database until it is closed. */
  private double run(Part part, String steps, int entities) {
    ActorSystem system = ActorSystem.create("application", ConfigFactory.parseString("""
        pekko.persistence.journal.plugin = "flotilla.persistence.journal"
        pekko.persistence.snapshot-store.plugin = "flotilla.persistence.snapshot-store"
        flotilla.persistence { directory = "%s", fsync = %s, disk-reserve = 0 B }
        pekko { loglevel = ERROR, stdout-loglevel = OFF, loggers = ["org.apache.pekko.event.slf4j.Slf4jLogger"] }
        """.formatted(folder, fsync)).withFallback(ConfigFactory.load()));
    long beganNanos = PROCESS.getProcessCpuTime();
    try {
      RocksPersistence.get(system);
      CompletableFuture.allOf(IntStream.range(0, IN_FLIGHT).mapToObj(first -> CompletableFuture.runAsync(() -> {
        for (int number = first; number < entities; number += IN_FLIGHT) {
          live(system, part.idOf(number), steps);
        }
      }, Thread::startVirtualThread)).toArray(CompletableFuture[]::new)).join();
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
    return (PROCESS.getProcessCpuTime() - beganNanos) / 1e9;
  }

  private static void live(ActorSystem system, String id, String steps) {
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    system.actorOf(Props.create(PluginEntity.class, () -> new PluginEntity(id, steps, stopped)));
    stopped.join();
  }

  /** Returns its size in bytes. */
  private long deleteFolder() throws IOException {
    long bytes = 0;
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        bytes += Files.size(file);
        Files.delete(file);
      }
    }
    return bytes;
  }
}
