import com.typesafe.config.ConfigFactory;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.transaction.Outcome;
import io.flotilla.simulation.kv.Bank;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

static final int CLIENTS = 64;
static final int ACCOUNTS = 10_000;

/** Transfers between two groups with the Java client, and between two servers with JDBC. The arguments are a contact and PostgreSQL's ports. */
void main(String[] arguments) throws Exception {
  List<List<Statement>> servers = List.of(connect(arguments[1]), connect(arguments[2]));
  try (CoordinationClient client = KvClients.connect(List.of(arguments[0]), ConfigFactory.load())) {
    for (int accounts : List.of(ACCOUNTS, 10)) {
      Pairs.compare("transfers/s among %d accounts, beside PostgreSQL".formatted(accounts), accounts == ACCOUNTS ? 10 : 2,
          () -> Clients.perSecond(CLIENTS, _ -> transfer(client, accounts)), () -> Clients.perSecond(CLIENTS, own -> transfer(servers, own, accounts)));
    }
  }
}

int any(int accounts) {
  return ThreadLocalRandom.current().nextInt(accounts / 2);
}

void transfer(CoordinationClient client, int accounts) {
  String from = "account" + any(accounts);
  String to = "z-account" + any(accounts);
  Outcome<Long> outcome = client.transact(tx -> new Bank(List.of(from, to)).transfer(tx, from, to));
  if (!(outcome instanceof Outcome.Committed)) {
    throw new IllegalStateException("a transfer has failed: " + outcome);
  }
}

/** A real coordinator would also write its decision to a disk. */
void transfer(List<List<Statement>> servers, int client, int accounts) throws SQLException {
  for (int i = 0; i < servers.size(); i++) {
    servers.get(i).get(client).execute(
        "BEGIN; UPDATE accounts SET balance = balance + " + (2 * i - 1) + " WHERE id = " + any(accounts) + "; PREPARE TRANSACTION '" + client + "'");
  }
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
      .formatted(ACCOUNTS / 2 - 1));
  return statements;
}
