import com.typesafe.config.ConfigFactory;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.transaction.Outcome;
import io.flotilla.kv.transaction.Transaction;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

static final int CLIENTS = 64;
static final int HTTP_CLIENTS = 32;
static final int MANY = 10_000;
static final int FEW = 10;
static final int WARM_UP_RUNS = 36;
static final int ROUNDS = Integer.getInteger("rounds");

/** One measurement among few accounts. */
record Run(double entriesEach, double longestMillis) {}

URL metrics;

/**
 * Transfers between two groups with the Java client, and between two servers with JDBC. The arguments are a contact,
 * the URLs of the nodes, and PostgreSQL's ports.
 */
void main(String[] arguments) throws Exception {
  System.setProperty("http.maxConnections", Integer.toString(CLIENTS));
  List<URI> nodes = Stream.of(arguments[1].split(",")).map(URI::create).toList();
  metrics = nodes.getFirst().resolve("/metrics").toURL();
  List<List<Statement>> servers = List.of(connect(arguments[2]), connect(arguments[3]));
  try (CoordinationClient client = KvClients.connect(List.of(arguments[0]), ConfigFactory.load())) {
    warmUp(List.of(_ -> transact(client, MANY), _ -> add(client), _ -> transact(client, FEW), own -> addOverHttp(nodes, own)));
    Pairs.compare("transfers/s among 10,000 accounts, beside PostgreSQL", 1,
        () -> Clients.perSecond(CLIENTS, _ -> transact(client, MANY)),
        () -> Clients.perSecond(CLIENTS, own -> update(servers, own, MANY)));
    compareFew("`add`", "PostgreSQL", _ -> add(client), own -> update(servers, own, FEW));
    compareFew("`transact`", "PostgreSQL with `FOR UPDATE`", _ -> transact(client, FEW),
        own -> selectAndUpdate(servers, own));
  }
  Pairs.compare("transfers/s among 10 accounts by `add`, 32 HTTP clients on three nodes, beside PostgreSQL", 1,
      () -> Clients.perSecond(HTTP_CLIENTS, own -> addOverHttp(nodes, own)),
      () -> Clients.perSecond(HTTP_CLIENTS, own -> update(servers, own, FEW)));
}

/** All kinds of transfers take turns. Otherwise the JVMs would compile their code again during a later comparison. */
void warmUp(List<Clients.Work> kinds) throws Exception {
  for (int run = 0; run < WARM_UP_RUNS; run++) {
    System.err.printf("  warming up: %.0f%n", Clients.perSecond(CLIENTS, kinds.get(run % kinds.size())));
  }
}

void compareFew(String way, String peer, Clients.Work ours, Clients.Work theirs) throws Exception {
  List<Run> ourRuns = new ArrayList<>();
  List<Run> theirRuns = new ArrayList<>();
  Pairs.compare("transfers/s among 10 accounts by %s, beside %s".formatted(way, peer), 1,
      () -> perSecond(ours, ourRuns), () -> perSecond(theirs, theirRuns));
  double ourLongest = median(ourRuns, Run::longestMillis);
  double theirLongest = median(theirRuns, Run::longestMillis);
  System.out.printf(Locale.ROOT, "| log entries for each of them | %.1f | | |%n", median(ourRuns, Run::entriesEach));
  System.out.printf(Locale.ROOT, "| ms for the longest of them | %.0f | %.0f | %.2f |%n",
      ourLongest, theirLongest, ourLongest / theirLongest);
}

double median(List<Run> runs, Function<Run, Double> figure) {
  return Pairs.median(runs.reversed().stream().limit(ROUNDS).map(figure));
}

double perSecond(Clients.Work work, List<Run> runs) throws Exception {
  double entriesBefore = logEntries();
  long startedNanos = System.nanoTime();
  Collection<Double> micros = Clients.micros(CLIENTS, work);
  double seconds = (System.nanoTime() - startedNanos) / 1e9;
  runs.add(new Run((logEntries() - entriesBefore) / micros.size(), Collections.max(micros) / 1e3));
  return micros.size() / seconds;
}

/** The entries of all groups together. */
double logEntries() throws IOException {
  try (InputStream in = metrics.openStream()) {
    return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
        .filter(line -> line.startsWith("flotilla_raft_last_index{"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1))).sum();
  }
}

int any(int accounts) {
  return ThreadLocalRandom.current().nextInt(accounts / 2);
}

/** An empty account has no key, so transfers also insert and delete keys. */
long change(Transaction tx, String account, long amount) {
  long balance = tx.get(account).map(value -> Long.parseLong(new String(value, StandardCharsets.UTF_8))).orElse(0L) + amount;
  if (balance == 0) {
    tx.delete(account);
  } else {
    tx.put(account, Long.toString(balance).getBytes(StandardCharsets.UTF_8));
  }
  return balance;
}

void transact(CoordinationClient client, int accounts) {
  String from = "account" + any(accounts);
  String to = "z-account" + any(accounts);
  Outcome<Long> outcome = client.transact(tx -> {
    tx.getAll(List.of(from, to));
    change(tx, from, -1);
    return change(tx, to, 1);
  });
  if (!(outcome instanceof Outcome.Committed)) {
    throw new IllegalStateException("a transfer has failed: " + outcome);
  }
}

void add(CoordinationClient client) {
  KvReply reply = client.execute(new KvRequest.Batch(List.of(new KvRequest.Add(Key.of("account" + any(FEW)), -1),
      new KvRequest.Add(Key.of("z-account" + any(FEW)), 1)))).toCompletableFuture().join();
  if (!(reply instanceof KvReply.BatchApplied)) {
    throw new IllegalStateException("a transfer has failed: " + reply);
  }
}

/** Each client always uses the same node. A refused transfer, as in the first seconds of new JVMs, is repeated and counts once. */
void addOverHttp(List<URI> nodes, int client) throws IOException {
  String batch = "{'then':[{'op':'add','key':'account" + any(FEW) + "','by':-1},{'op':'add','key':'z-account" + any(FEW) + "','by':1}]}";
  while (!post(nodes.get(client % nodes.size()).resolve("/v1/batch"), batch.replace('\'', '"'))) {
    System.err.println("  a transfer was refused with 503");
  }
}

boolean post(URI url, String json) throws IOException {
  HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
  connection.setRequestProperty("Content-Type", "application/json");
  connection.setDoOutput(true);
  connection.getOutputStream().write(json.getBytes(StandardCharsets.UTF_8));
  boolean isRefused = connection.getResponseCode() == HttpURLConnection.HTTP_UNAVAILABLE;
  try (InputStream answer = isRefused ? connection.getErrorStream() : connection.getInputStream()) { // Other failures throw.
    answer.readAllBytes();
  }
  return !isRefused;
}

void update(List<List<Statement>> servers, int client, int accounts) throws SQLException {
  for (int i = 0; i < servers.size(); i++) {
    servers.get(i).get(client).execute("BEGIN; UPDATE accounts SET balance = balance + " + (2 * i - 1)
        + " WHERE id = " + any(accounts) + "; PREPARE TRANSACTION '" + client + "'");
  }
  commit(servers, client);
}

/** Reads both balances before it writes one, as the function of transact does. */
void selectAndUpdate(List<List<Statement>> servers, int client) throws SQLException {
  int[] ids = {any(FEW), any(FEW)};
  long[] balances = new long[ids.length];
  for (int i = 0; i < ids.length; i++) {
    Statement statement = servers.get(i).get(client);
    statement.execute("BEGIN; SELECT balance FROM accounts WHERE id = " + ids[i] + " FOR UPDATE");
    statement.getMoreResults();
    try (ResultSet row = statement.getResultSet()) {
      row.next();
      balances[i] = row.getLong(1);
    }
  }
  for (int i = 0; i < ids.length; i++) {
    servers.get(i).get(client).execute("UPDATE accounts SET balance = " + (balances[i] + 2 * i - 1)
        + " WHERE id = " + ids[i] + "; PREPARE TRANSACTION '" + client + "'");
  }
  commit(servers, client);
}

/** A real coordinator would also write its decision to a disk. */
void commit(List<List<Statement>> servers, int client) throws SQLException {
  for (List<Statement> server : servers) {
    server.get(client).execute("COMMIT PREPARED '" + client + "'");
  }
}

List<Statement> connect(String port) throws SQLException {
  List<Statement> statements = new ArrayList<>();
  for (int i = 0; i < CLIENTS; i++) {
    statements.add(DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=bench").createStatement());
  }
  statements.getFirst().execute("CREATE TABLE accounts (id int PRIMARY KEY, balance bigint); INSERT INTO accounts SELECT generate_series(0, %d), 0"
      .formatted(MANY / 2 - 1));
  return statements;
}
