package io.flotilla.simulation.kv;

import io.flotilla.kv.transaction.Transaction;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Transactions on accounts whose sum is always 0. An empty account has no key, so transfers also insert and delete keys. */
public record Bank(List<String> accounts) {
  public long transfer(Transaction transaction, String from, String to) {
    transaction.getAll(List.of(from, to));
    add(transaction, from, -1);
    return add(transaction, to, 1);
  }

  private static long add(Transaction transaction, String account, long amount) {
    long balance = transaction.get(account).map(Bank::number).orElse(0L) + amount;
    if (balance == 0) {
      transaction.delete(account);
    } else {
      transaction.put(account, Long.toString(balance).getBytes(StandardCharsets.UTF_8));
    }
    return balance;
  }

  public long sumByGets(Transaction transaction) {
    return accounts.stream().flatMap(account -> transaction.get(account).stream()).mapToLong(Bank::number).sum();
  }

  public long sumByScan(Transaction transaction) {
    Map<String, byte[]> all = transaction.scan("");
    return accounts.stream().filter(all::containsKey).map(all::get).mapToLong(Bank::number).sum();
  }

  private static long number(byte[] value) {
    return Long.parseLong(new String(value, StandardCharsets.UTF_8));
  }
}
