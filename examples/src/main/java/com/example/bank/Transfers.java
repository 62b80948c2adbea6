package com.example.bank;

import com.typesafe.config.ConfigFactory;
import io.flotilla.kv.client.KvClients;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.transaction.Outcome;
import io.flotilla.kv.transaction.Transaction;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Moves money between accounts in any shards. Start it several times, and kill it or any node at will: the total never changes. */
public final class Transfers {
  private static final String PREFIX = "account/";
  private static final int ACCOUNTS = 100;
  private static final long DEPOSIT = 100;
  private static final int TRANSFERS_PER_LINE = 200;

  private Transfers() {}

  /** The argument is {@code HOST:PORT[,HOST:PORT...]}, with the addresses of any nodes' actor systems. */
  public static void main(String[] arguments) {
    if (arguments.length != 1) {
      throw new IllegalArgumentException("usage: Transfers HOST:PORT[,HOST:PORT...]");
    }
    try (CoordinationClient client = KvClients.connect(List.of(arguments[0].split(",")), ConfigFactory.load())) {
      while (!(client.transactOnce("accounts-opened", Transfers::open) instanceof Outcome.Committed)) {
        System.out.println("waiting for the cluster");
      }
      Random random = new Random();
      while (true) {
        int committed = 0;
        for (int i = 0; i < TRANSFERS_PER_LINE; i++) {
          // The random choices are made outside the function, because it may run several times.
          String from = account(random.nextInt(ACCOUNTS));
          String to = account(random.nextInt(ACCOUNTS));
          committed += client.transact(tx -> transfer(tx, from, to, 10)) instanceof Outcome.Committed ? 1 : 0;
        }
        Outcome<Long> total = client.transact(tx -> tx.scan(PREFIX).values().stream().mapToLong(Transfers::number).sum());
        System.out.printf("%d of %d transfers committed, total: %s%n", committed, TRANSFERS_PER_LINE, total);
      }
    }
  }

  private static byte[] open(Transaction tx) {
    IntStream.range(0, ACCOUNTS).forEach(number -> tx.put(account(number), bytes(DEPOSIT)));
    return bytes(ACCOUNTS);
  }

  private static long transfer(Transaction tx, String from, String to, long amount) {
    tx.getAll(List.of(from, to)); // Reads both at once. The two gets below then need no request.
    long left = number(tx.get(from).orElseThrow()) - amount;
    if (left < 0) {
      return tx.refuse(from + " has too little");
    }
    tx.put(from, bytes(left));
    tx.put(to, bytes(number(tx.get(to).orElseThrow()) + amount));
    return left;
  }

  private static String account(int number) {
    return PREFIX + "%02d".formatted(number);
  }

  private static long number(byte[] value) {
    return Long.parseLong(new String(value, StandardCharsets.UTF_8));
  }

  private static byte[] bytes(long number) {
    return Long.toString(number).getBytes(StandardCharsets.UTF_8);
  }
}
