package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cli.common.Processes;
import io.flotilla.kv.Topic;
import io.flotilla.kv.WatchId;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.coordination.HeldLock;
import io.flotilla.kv.coordination.Lease;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Leases, locks and watches on real nodes, through HTTP, the command line and the Java client. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
@Tag("slow")
@Tag("store")
class CoordinationTest {
  /** It starts an orphan, a child without the environment, and one in another process group. */
  private static final String COMMAND_WITH_CHILDREN = """
      echo $$ > members
      (sleep 600 & echo $! >> members)
      env -i sleep 600 & echo $! >> members
      timeout 600 sleep 600 & echo $! >> members
      echo $PPID > lock
      wait
      """;

  private LocalCluster cluster;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = LocalCluster.start(folder.resolve("cluster"), 3, "flotilla.kv.history-size=64KiB", LocalCluster.PATIENT);
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void aLockGoesToTheNextLeaseAndRefusesTheOldToken() throws IOException {
    JsonNode first = call(200, "POST", "/v1/locks/queue", "{'ttl':'1h'}");
    String second = call(201, "POST", "/v1/leases", "{'key':'queue','ttl':'1h'}").path("lease").asString();
    call(409, "DELETE", "/v1/locks/queue?lease=" + second, "");
    call(409, "POST", "/v1/locks/queue", "{'lease':'%s','queue':false}".formatted(second));
    call(409, "POST", "/v1/locks/queue", "{'lease':'%s','permits':2}".formatted(second));
    call(202, "POST", "/v1/locks/queue?wait=100ms", "{'lease':'%s'}".formatted(second));
    assertThat(call(200, "GET", "/v1/locks?prefix=que", "").at("/items/0/queue/0/lease").asString()).isEqualTo(second);
    String guarded = "{'if':[{'lock':'queue','token':%s}],'then':[{'op':'delete','key':'a'}]}".formatted(first.path("token"));
    call(200, "POST", "/v1/batch", guarded);
    call(200, "DELETE", "/v1/leases/" + first.path("lease").asString(), "");
    call(404, "POST", "/v1/leases/" + first.path("lease").asString() + "/keepalive", "");
    call(412, "POST", "/v1/batch", guarded);
    assertThat(call(200, "GET", "/v1/locks/queue", "").at("/holders/0/token").asLong()).isGreaterThan(first.path("token").asLong());
  }

  @Test
  void anIdOutsideTheHistoryIsRefused() throws IOException {
    String watch = "/v1/watch?key=large&wait=0s";
    String id = call(200, "GET", watch, "").path("next").asString();
    call(200, "PUT", "/v1/kv/large", "x".repeat(100_000));
    call(200, "DELETE", "/v1/kv/large", "");
    assertThat(call(410, "GET", watch + "&after=" + id, "").path("oldest").asLong()).isPositive();
    call(410, "GET", watch + "&after=" + WatchId.of(Topic.key("large"), Long.MAX_VALUE).text(), "");
    call(200, "HEAD", "/v1/watch?key=large", "");
  }

  @Test
  void afterARestoreTokensAndIdsDoNotRepeat(@TempDir Path folder) throws IOException, InterruptedException {
    String watch = "/v1/watch?key=restored&wait=0s";
    String id = call(200, "GET", watch, "").path("next").asString();
    long before = call(200, "POST", "/v1/locks/before", "{'ttl':'1s'}").path("token").asLong();
    assertThat(Cli.run(folder, "restored", "--data", cluster.folder().toString(), "--endpoint", cluster.url("n1").toString()).status()).isZero();
    assertThat(call(200, "POST", "/v1/locks/after", "{'ttl':'1s'}").path("token").asLong()).isGreaterThan(before + (1L << 32));
    call(410, "GET", watch + "&after=" + id, "");
  }

  @Test
  void aStreamResumesAtAnotherNodeAfterTheLeaderIsKilled() throws IOException {
    String leader = cluster.leader("g1");
    String follower = cluster.follower("g1");
    String id;
    try (BufferedReader stream = stream(leader, "")) {
      call(200, "PUT", "/v1/kv/short?ttl=2s", "1");
      id = stream.lines().filter(line -> line.startsWith("id: ")).skip(1).findFirst().orElseThrow().substring("id: ".length());
      cluster.kill(leader);
    }
    try (BufferedReader stream = stream(follower, "&after=" + id)) {
      assertThat(stream.lines().filter(line -> line.contains("changes")).findFirst().orElseThrow())
          .endsWith("[{\"op\":\"delete\",\"key\":\"short\",\"reason\":\"expired\"}]}");
    }
    cluster.restart(leader);
    cluster.awaitReady(cluster.ids());
  }

  @Test
  void aCommandWaitsForTheJavaClientAndIsStoppedWhenItsLeaseEnds(@TempDir Path folder) throws IOException, InterruptedException {
    Path output = folder.resolve("output");
    try (CoordinationClient client = KvClients.connect(cluster.contacts(), cluster.clientConfig());
        Lease lease = client.lease("job", Duration.ofMinutes(1)).join()) {
      HeldLock lock = client.lock("job", lease).join();
      Process command = Cli.start(folder, output, "lock", "job", "--ttl", "20s", "--endpoint", cluster.url("n1").toString(), "--",
          "sh", "-c", "echo token $FLOTILLA_TOKEN; sleep 600");
      Await.until("the command waits", () -> Files.readString(output).contains("1 ahead"));
      lock.close();
      JsonNode holder = call(200, "GET", "/v1/locks/job", "").at("/holders/0");
      Await.until("the command runs", () -> Files.readString(output).contains("token " + holder.path("token")));
      call(200, "DELETE", "/v1/leases/" + holder.path("lease").asString(), "");
      assertThat(command.waitFor()).isEqualTo(1);
      assertThat(output).content().contains("the lock 'job' is lost");
    }
  }

  /** The shell on the terminal outlives {@code flotilla lock}, so no process gets SIGHUP. */
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux's /proc and util-linux's script")
  void aCommandOnATerminalCanAskAndEndsWhenTheLockIsKilled(@TempDir Path folder) throws IOException, InterruptedException {
    Cli.script(folder, ":"); // It writes ./flotilla.
    Files.writeString(folder.resolve("command"), "read -r answer < /dev/tty; echo \"got $answer\"\n" + COMMAND_WITH_CHILDREN);
    Path output = folder.resolve("output");
    Process terminal = new ProcessBuilder("script", "-qfc",
        "sleep 600 & echo $! > neighbour; ./flotilla lock asking --endpoint %s -- sh command; wait".formatted(cluster.url("n1")), "/dev/null")
        .directory(folder.toFile()).redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try (Writer keyboard = terminal.outputWriter(StandardCharsets.UTF_8)) {
      keyboard.append("yes\n").flush();
      Await.until("the command has read the terminal", () -> Files.readString(output).contains("got yes"));

      killLockAndExpectItsCommandToEnd(folder);

      assertThat(processesIn(folder.resolve("neighbour"))).singleElement().matches(Processes::isAlive);
    } finally {
      terminal.destroyForcibly();
      processesIn(folder.resolve("neighbour")).forEach(ProcessHandle::destroyForcibly);
    }
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux's /proc")
  void aCommandWithoutATerminalEndsWhenTheLockIsKilled(@TempDir Path folder) throws IOException, InterruptedException {
    Files.writeString(folder.resolve("command"), COMMAND_WITH_CHILDREN);
    Cli.script(folder, "setsid ./flotilla lock silent --endpoint %s -- sh command &".formatted(cluster.url("n1")));

    killLockAndExpectItsCommandToEnd(folder);
  }

  private static void killLockAndExpectItsCommandToEnd(Path folder) throws IOException {
    Await.until("the command has started its children", () -> Files.exists(folder.resolve("lock")) && Files.size(folder.resolve("lock")) > 0);
    List<ProcessHandle> members = processesIn(folder.resolve("members"));
    try {
      assertThat(members).hasSize(4);
      processesIn(folder.resolve("lock")).forEach(ProcessHandle::destroyForcibly);
      Await.until("the command and its children have ended", () -> members.stream().noneMatch(Processes::isAlive));
    } finally {
      members.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private static List<ProcessHandle> processesIn(Path file) throws IOException {
    return Files.readAllLines(file).stream().flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream()).toList();
  }

  private BufferedReader stream(String node, String more) throws IOException {
    return new BufferedReader(new InputStreamReader(cluster.url(node).resolve("/v1/watch?key=short" + more).toURL().openStream(), StandardCharsets.UTF_8));
  }

  private JsonNode call(int status, String method, String path, String body) throws IOException {
    return cluster.expect(status, method, path, body);
  }
}
