package io.flotilla.cli;

import static io.flotilla.cli.common.Json.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupWriter;
import io.flotilla.backup.ZnodeLines;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.zookeeper.tree.SavedZnode;
import io.flotilla.zookeeper.tree.Tally;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code backup restore} of a file with a tree and no keys. The node gives prepared answers. */
class BackupRestoreTest {
  private static final String IMPORT = "/v1/zookeeper/import";
  private static final String UNFINISHED = "GET /v1/restore";
  private static final String CONTINUE = "POST /v1/restore?continue-only=true";
  private static final String LINE = "{'znode':'/a','acl':[{'scheme':'world','id':'anyone','permissions':31}],'czxid':1,"
      + "'mzxid':1,'pzxid':1,'ctime':0,'mtime':0,'version':0,'aversion':0,'creates':0}";

  private final CapturedCommandLine cli = new CapturedCommandLine();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Map<String, Integer> statuses = new ConcurrentHashMap<>();
  private volatile String answer = "{'attempt':1,'id':7}";
  private HttpServer node;
  private Tally tally;

  @TempDir
  private Path folder;

  @BeforeEach
  void start() throws IOException {
    SavedZnode znode = ZnodeLines.read(bytesOf(LINE)).getFirst();
    tally = Tally.EMPTY.plus(znode);
    try (BackupWriter writer = new BackupWriter(Files.newOutputStream(folder.resolve("tree.gz")),
        new BackupHeader(Instant.EPOCH, "1.0.0", 1, OptionalLong.of(1)), AccessList.EMPTY)) {
      writer.write(znode);
      writer.finish();
    }
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext("/", exchange -> {
      String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
      requests.add(request);
      if (statuses.containsKey(request)) {
        ScriptedNode.refuse(exchange, statuses.get(request));
        return;
      }
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(bytesOf(answer));
      exchange.close();
    });
    node.start();
  }

  @AfterEach
  void stop() {
    node.stop(0);
  }

  @Test
  void aRestoreContinuesAfterItsTreeWhileTheStoreIsClosed() {
    finishTheTree();

    assertThat(restore()).as(cli.err()).isZero();
    assertThat(requests).containsExactly(UNFINISHED, "GET /v1/backup/parts", "GET " + IMPORT, CONTINUE,
        "POST /v1/restore/open", "POST /v1/restore/7/finish");
  }

  @Test
  void aRestoreThatHasEndedDoesNotCloseTheStoreAgain() {
    finishTheTree();
    statuses.put(CONTINUE, 409);

    assertThat(restore()).isEqualTo(1);
    assertThat(cli.err()).contains("tree is in use", "stop its clients");
    assertThat(requests).containsExactly(UNFINISHED, "GET /v1/backup/parts", "GET " + IMPORT, CONTINUE);
  }

  @Test
  void aFailureOfTheTreeDoesNotHideThatTheStoreIsClosed() {
    statuses.put("POST " + IMPORT + "/1/finish", 409);

    assertThat(restore()).isEqualTo(1);
    assertThat(cli.err()).contains("The cluster is closed", "The tree is open");
  }

  @Test
  void theJsonHasNoTreeIfItWasLeftOut() throws IOException {
    assertThat(restore("--json", "--without-tree")).as(cli.err()).isZero();
    assertThat(JSON.readTree(cli.out()).propertyNames()).contains("keys").doesNotContain("tree");
  }

  @Test
  void theJsonHasNoKeysIfOnlyTheTreeWasRestored() throws IOException {
    assertThat(restore("--json", "--only-tree")).as(cli.err()).isZero();
    assertThat(JSON.readTree(cli.out()).propertyNames()).containsOnly("time", "version", "sha256", "tree");
  }

  @Test
  void aClusterWithoutATreeMustBeRestarted() {
    statuses.put("GET " + IMPORT, 404);

    assertThat(restore()).isEqualTo(1);
    assertThat(cli.err()).contains("run 'flotilla down' and 'flotilla up --zookeeper'");
  }

  private void finishTheTree() {
    answer = "{'id':7,'phase':'finished','znodes':1,'checksum':'%s','whyUsed':'it has znodes'}".formatted(tally.checksum());
  }

  private int restore(String... options) {
    return cli.run(Stream.concat(Stream.of("backup", "restore", folder.resolve("tree.gz").toString(),
        "--endpoint", "http://127.0.0.1:" + node.getAddress().getPort()), Stream.of(options)).toArray(String[]::new));
  }

  private static byte[] bytesOf(String json) {
    return json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
  }
}
