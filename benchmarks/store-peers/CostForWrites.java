import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import io.flotilla.bench.BenchCommand;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.coordination.Lease;
import picocli.CommandLine;

List<String> nodes;

/** PUT/s with 64 connections, with watchers or leases and without. The arguments are a contact and the URLs of all nodes. */
void main(String[] arguments) throws Exception {
  nodes = List.of(arguments).subList(1, arguments.length);
  Pairs.compare("PUT/s with a watcher of everything on each node, beside none", 10, () -> withWatchers(nodes.size(), _ -> "prefix="), this::puts);
  Pairs.compare("PUT/s with 1,000 idle watchers, beside none", 3, () -> withWatchers(1000, number -> "key=idle" + number), this::puts);
  try (var client = KvClients.connect(List.of(arguments[0]), ConfigFactory.load())) {
    Pairs.compare("PUT/s with 10,000 leases of 10 s, beside none", 3, () -> {
      List<Lease> leases = IntStream.range(0, 10_000).mapToObj(number -> client.lease("leased" + number, Duration.ofSeconds(10))).toList().stream()
          .map(CompletableFuture::join).toList();
      double perSecond = puts();
      leases.stream().map(Lease::revoke).toList().forEach(CompletableFuture::join);
      return perSecond;
    }, this::puts);
  }
}

double withWatchers(int count, IntFunction<String> query) throws IOException {
  try (Streams streams = new Streams()) {
    for (int number = 0; number < count; number++) {
      streams.ofFlotilla(URI.create(nodes.get(number % nodes.size())), query.apply(number), () -> { });
    }
    return puts();
  }
}

/** Measures for a third of the leases' TTL, so that each is renewed once. */
double puts() throws IOException {
  StringWriter json = new StringWriter();
  new CommandLine(new BenchCommand()).setOut(new PrintWriter(json, true))
      .execute("--json", "--endpoint", String.join(",", nodes), "--connections", "64", "--read-share", "0", "--warmup", "1s", "--duration", "3400ms");
  return new ObjectMapper().readTree(json.toString()).path("operationsPerSecond").asDouble();
}
