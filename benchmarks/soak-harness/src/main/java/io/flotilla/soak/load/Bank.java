package io.flotilla.soak.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.client.Flotilla;
import io.flotilla.client.Transaction;
import io.flotilla.soak.check.Rule;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/** Moves money between accounts in several groups. A transfer writes the balances that it has computed, so a lost update changes the sum. */
final class Bank implements AutoCloseable {
  static final List<String> ACCOUNTS = IntStream.range(0, 10).mapToObj(number -> "accounts/" + number).toList();
  private static final long FIRST_BALANCE = 1000;
  private static final int CALLS_FOR_EACH_AUDIT = 4;

  private final Rule rule = new Rule("Transfers keep their sum", "audits");
  private final List<Route> routes;
  private final List<Flotilla> clients;

  Bank(List<Route> routes) {
    this.routes = routes;
    clients = routes.stream().map(Route::thinClient).toList();
  }

  Rule rule() {
    return rule;
  }

  void openAccounts() throws InterruptedException, TimeoutException {
    for (String account : ACCOUNTS) {
      Retries.untilAnswered("opening " + account, () -> clients.getLast().transactAndGet(tx -> {
        if (tx.get(account).isEmpty()) {
          tx.put(account, Long.toString(FIRST_BALANCE));
        }
        return account;
      }));
    }
  }

  List<Worker> workers() {
    return IntStream.range(0, routes.size()).mapToObj(index -> new Worker(Service.TRANSFERS, "teller", routes.get(index),
        CALLS_FOR_EACH_AUDIT, Duration.ofMillis(500), number -> work(clients.get(index), number))).toList();
  }

  List<Long> balances() throws InterruptedException, TimeoutException {
    return Retries.untilAnswered("reading the accounts", () -> audit(clients.getLast()));
  }

  @Override
  public void close() {
    clients.forEach(Flotilla::close);
  }

  private void work(Flotilla client, long number) {
    if (number % CALLS_FOR_EACH_AUDIT == 0) {
      audit(client);
    } else {
      client.transact(Bank::transfer);
    }
  }

  private static void transfer(Transaction tx) {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    int from = random.nextInt(ACCOUNTS.size());
    List<String> pair = List.of(ACCOUNTS.get(from), ACCOUNTS.get((from + random.nextInt(1, ACCOUNTS.size())) % ACCOUNTS.size()));
    List<Long> balances = balances(tx, pair);
    long amount = random.nextLong(1, 100);
    tx.put(pair.getFirst(), Long.toString(balances.getFirst() - amount));
    tx.put(pair.getLast(), Long.toString(balances.getLast() + amount));
  }

  private List<Long> audit(Flotilla client) {
    List<Long> balances = client.transactAndGet(tx -> balances(tx, ACCOUNTS));
    long sum = balances.stream().mapToLong(Long::longValue).sum();
    rule.check(sum == FIRST_BALANCE * ACCOUNTS.size(), () -> "the balances %s have the sum %d".formatted(balances, sum));
    return balances;
  }

  /** A lost account counts as empty. */
  private static List<Long> balances(Transaction tx, List<String> accounts) {
    return tx.getAll(accounts).stream().map(value -> value.map(bytes -> Long.parseLong(new String(bytes, UTF_8))).orElse(0L)).toList();
  }
}
