package io.flotilla.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.register.Registers;
import io.flotilla.node.ListeningPorts;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  /** Pekko keeps a cache in each thread that resolves an actor's path. So this thread makes each kind of call. */
  @Test
  @Tag("slow")
  @Tag("clients")
  void aClosedNodeAndAClosedClientLeaveNoActorSystemInTheHeap() throws Exception {
    long before = actorSystemsInHeap();
    useNodeAndClient();
    Nodes.await(() -> Math.max(0, actorSystemsInHeap() - before), 0L);
  }

  private void useNodeAndClient() throws JMException {
    try (FlotillaNode node = Nodes.withCounter(Nodes.config(folder, port, ""));
        CoordinationClient remote = KvClients.connect(List.of("127.0.0.1:" + port), ConfigFactory.empty())) {
      for (CoordinationClient client : List.of(node.client(), remote)) {
        client.put("key", new byte[1]).toCompletableFuture().join();
        Registers.of(client).get("site").toCompletableFuture().join();
      }
      assertThat(Nodes.count(node)).isZero();
      assertThat(node.deleteGroup("other")).isFalse();
      assertThat(actorSystemsInHeap()).isGreaterThanOrEqualTo(2);
    }
  }

  /** The histogram begins with a full collection. Its columns are rank, instances, bytes and class. */
  private static long actorSystemsInHeap() throws JMException {
    String histogram = (String) ManagementFactory.getPlatformMBeanServer().invoke(
        new ObjectName("com.sun.management:type=DiagnosticCommand"), "gcClassHistogram",
        new Object[] {new String[0]}, new String[] {String[].class.getName()});
    return histogram.lines().filter(line -> line.endsWith(".ActorSystemImpl"))
        .mapToLong(line -> Long.parseLong(line.strip().split(" +", -1)[1])).sum();
  }

  @ParameterizedTest
  @ValueSource(strings = {"flotilla-scheduler", "flotilla-loop"})
  @Tag("slow")
  @Tag("clients")
  void anInterruptedStartLeavesNothing(String newThread) throws Exception {
    Config config = Nodes.config(folder, port, "");
    interruptAt(newThread, () -> Nodes.withCounter(config));

    try (FlotillaNode node = Nodes.withCounter(config)) {
      assertThat(Nodes.count(node)).isZero();
    }
  }

  @Test
  @Tag("slow")
  @Tag("clients")
  void anInterruptedStartOfAClusterClientLeavesNothing() throws Exception {
    try (Socket deadContact = new Socket()) {
      deadContact.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      List<String> contacts = List.of("127.0.0.1:" + deadContact.getLocalPort());

      interruptAt("flotilla-client-scheduler", () -> KvClients.connect(contacts, ConfigFactory.empty()));
    }
  }

  /** Interrupts a start once it has created a thread with this name. Tries again if the start was faster. */
  private static void interruptAt(String newThread, Callable<AutoCloseable> start) throws Exception {
    Set<Thread> threads = Thread.getAllStackTraces().keySet();
    FutureTask<AutoCloseable> result = new FutureTask<>(start);
    Thread starter = Thread.ofPlatform().start(result);
    while (starter.isAlive() && threadsBeyond(threads).stream().noneMatch(name -> name.startsWith(newThread))) {
      starter.join(1);
    }
    starter.interrupt();
    assertThat(starter.join(Nodes.LIMIT)).isTrue();
    if (result.state() == Future.State.SUCCESS) {
      result.resultNow().close();
      interruptAt(newThread, start);
      return;
    }
    assertThat(result.exceptionNow()).isInstanceOf(IllegalStateException.class).hasMessageContaining("interrupted");
    assertThat(starter.isInterrupted()).isTrue();
    Nodes.await(() -> threadsBeyond(threads), List.of());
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
