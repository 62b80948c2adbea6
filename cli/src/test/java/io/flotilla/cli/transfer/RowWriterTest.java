package io.flotilla.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Retries;
import io.flotilla.kv.Key;
import io.flotilla.kv.row.Family;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The node of these tests refuses each cell with a timestamp. */
class RowWriterTest {
  private static final RemoteTable TABLE =
      new RemoteTable("web", new TreeMap<>(Map.of("f", Family.keeping(1).withMaxAge(Duration.ofHours(1)))), Duration.ZERO);
  private static final Cell PLAIN = new Cell("f:b", Optional.empty(), new byte[0]);

  private static final class Options {
    @CommandLine.Mixin
    EndpointOptions endpoints;
  }

  private final List<String> written = new CopyOnWriteArrayList<>();

  @TempDir
  private Path folder;

  @Test
  void aCellThatHasAgedSinceTheCheckIsSkipped() throws Exception {
    RowWriter writer = write(List.of(List.of(new Cell("f:a", Optional.of(7L), new byte[0]), PLAIN)));

    assertThat(written).containsExactly("{\"then\":[{\"op\":\"set\",\"column\":\"f:b\",\"value\":\"\"}]}");
    assertThat(List.of(writer.rows(), writer.cells(), writer.agedCells())).containsOnly(1L);
  }

  @Test
  void aRowThatTheClusterHasStoppedIsNamed() throws Exception {
    RowWriter writer = write(List.of(List.of(PLAIN), List.of(new Cell("f:c", Optional.of(1L << 53), new byte[0])), List.of(PLAIN)));

    assertThat(written).hasSize(1);
    assertThat(writer.rows()).isZero();
    assertThat(writer.failures()).singleElement().asString().startsWith("line 1: the row 'r' may be incomplete");
  }

  private RowWriter write(List<List<Cell>> mutations) throws IOException, InterruptedException {
    HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/", this::answer);
    node.start();
    try (Spool spool = new Spool(folder)) {
      for (List<Cell> cells : mutations) {
        spool.add(new Entry("line 1", Key.of("r"), Cell.encode(cells)));
      }
      EndpointOptions options =
          CommandLine.populateCommand(new Options(), "--endpoint", "http://127.0.0.1:" + node.getAddress().getPort()).endpoints;
      PrintWriter err = new PrintWriter(new StringWriter());
      RowWriter writer = new RowWriter(new Retries(options.open(), Retries.USUAL_LIMIT, err), TABLE, err);
      writer.write(spool, 1);
      return writer;
    } finally {
      node.stop(0);
    }
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      boolean isRefused = body.contains("timestamp");
      if (!isRefused) {
        written.add(body);
      }
      exchange.sendResponseHeaders(isRefused ? 400 : 200, 0);
      exchange.getResponseBody().write((isRefused ? "{\"outcome\":\"not-applied\"}" : "{}").getBytes(UTF_8));
    }
  }
}
