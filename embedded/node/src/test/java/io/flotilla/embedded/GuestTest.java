package io.flotilla.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.node.ListeningPorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The node is a guest in the application's JVM. These tests look at the whole JVM, so nothing may run beside them. */
@Isolated
class GuestTest {
  private static final Map<String, String> HOSTILE = Map.of("pekko.remote.artery.bind.port", "-1",
      "pekko.scheduler.implementation", "com.example.Missing", "flotilla.raft.heartbeat-interval", "never");

  @TempDir
  private Path folder;
  private final int port = Nodes.freePort();

  @Test
  void theApplicationsSettingsAndSystemPropertiesNeitherReachTheNodeNorChange() {
    Config whole = Nodes.config(folder, port, "").withFallback(ConfigFactory.load());
    assertThat(whole.getString("pekko.actor.provider")).isEqualTo("local");
    HOSTILE.forEach(System::setProperty);
    ConfigFactory.invalidateCaches();
    Map<?, ?> before = Map.copyOf(System.getProperties());
    try (FlotillaNode node = Nodes.withCounter(whole)) {
      assertThat(Nodes.count(node)).isZero();
      assertThat(node.httpUrl()).isEmpty();
      // The JDK itself sets this one when a time zone is first needed.
      assertThat(System.getProperties().entrySet()).filteredOn(entry -> !entry.getKey().equals("user.timezone"))
          .allMatch(entry -> entry.getValue().equals(before.get(entry.getKey())));
    } finally {
      HOSTILE.keySet().forEach(System::clearProperty);
      ConfigFactory.invalidateCaches();
    }
  }

  @Test
  void theNodeBringsNoLoggingBackend() {
    assertThat(getClass().getResource("/META-INF/services/org.slf4j.spi.SLF4JServiceProvider")).isNull();
  }

  @Test
  @Tag("slow")
  @Tag("clients")
  void fiftyStartsAndStopsLeaveNoThreadPortOrFile() throws Exception {
    int httpPort = Nodes.freePort();
    Config plain = Nodes.config(folder, port, "");
    Config full = Nodes.config(folder, port, "mapreduce.enabled = on, http { enabled = on, port = %d }, zookeeper.port = %d"
        .formatted(httpPort, Nodes.freePort()));
    Set<Thread> threads = Thread.getAllStackTraces().keySet();
    try (FlotillaNode _ = Nodes.withCounter(full)) { // The JDK keeps a few files open from their first use on.
      assertThat(threadsBeyond(threads)).anyMatch(name -> name.startsWith("flotilla-loop"));
    }
    List<String> files = openFiles();
    for (int start = 1; start <= 50; start++) {
      try (FlotillaNode node = Nodes.withCounter(start % 5 == 0 ? full : plain)) {
        assertThat(Counter.countIn(node.group("counter").propose(Counter.INCREMENT).join())).isEqualTo(start);
        if (start % 2 == 0) {
          node.crash();
        }
      }
      assertThat(List.of(port, httpPort)).allMatch(number -> ListeningPorts.isFree("127.0.0.1", number));
      if (start % 10 == 0) {
        assertThatIllegalStateException().isThrownBy(FlotillaNode.builder(full)::start);
      }
    }
    Nodes.await(() -> threadsBeyond(threads), List.of());
    Nodes.await(() -> {
      List<String> added = openFiles();
      files.forEach(added::remove);
      return added;
    }, List.of());
  }

  private static List<String> threadsBeyond(Set<Thread> earlier) {
    return Thread.getAllStackTraces().keySet().stream().filter(thread -> !earlier.contains(thread) && !isOfJdk(thread))
        .map(Thread::getName).toList();
  }

  /** The JVM's shared pools, which also carry virtual threads. */
  private static boolean isOfJdk(Thread thread) {
    return thread.isDaemon() && thread.getName().matches("ForkJoinPool.*|VirtualThread.*|.*Poller.*|Cleaner-.*");
  }

  /** What the descriptors refer to, without the numbers of sockets and pipes. Empty on systems without {@code /proc}. */
  private static List<String> openFiles() throws IOException {
    List<String> targets = new ArrayList<>();
    for (String descriptor : Stream.ofNullable(new File("/proc/self/fd").list()).flatMap(Stream::of).toList()) {
      Path link = Path.of("/proc/self/fd", descriptor);
      try {
        targets.add(Files.readSymbolicLink(link).toString().replaceFirst(":\\[\\d+]$", ""));
      } catch (NoSuchFileException _) {
        // It was closed after the listing.
      }
    }
    targets.removeIf(target -> target.endsWith(".jar"));
    return targets;
  }
}
