package io.flotilla.soak.load;

import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Operation;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.soak.check.History;
import io.flotilla.soak.host.Time;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;

/** Reads and writes a few keys of one service, and records the history. Each route has one reader and one writer. */
final class KeyedLoad implements AutoCloseable {
  static final List<String> KEYS = List.of("keys/0", "keys/1", "keys/2", "keys/3");

  interface Connector {
    Store connect(Route route) throws Exception;
  }

  private final Service service;
  private final History history;
  private final List<Store> stores = new ArrayList<>();
  private final List<Worker> workers = new ArrayList<>();

  KeyedLoad(Service service, List<Route> routes, Duration pause, Connector connector) throws Exception {
    this.service = service;
    history = new History(service.title());
    for (Route route : routes) {
      Store store = connector.connect(route);
      stores.add(store);
      int reader = workers.size();
      int writer = reader + 1;
      workers.add(new Worker(service, "reader", route, KEYS.size(), pause, number -> read(reader, store, keyOf(number))));
      workers.add(new Worker(service, "writer", route, KEYS.size(), pause.multipliedBy(2), number -> write(writer, store, number)));
    }
  }

  Service service() {
    return service;
  }

  History history() {
    return history;
  }

  List<Worker> workers() {
    return workers;
  }

  /** Reads each key once more. These reads are part of the history, so that the loss of the last write is noticed. */
  Map<String, Outcome> readAll() throws InterruptedException, TimeoutException {
    Map<String, Outcome> all = new TreeMap<>();
    for (String key : KEYS) {
      all.put(key, Retries.untilAnswered("reading %s of %s".formatted(key, service.title()), () -> read(workers.size(), stores.getLast(), key)));
    }
    return all;
  }

  @Override
  public void close() {
    stores.forEach(Store::close);
  }

  static long versionOf(Outcome read) {
    return read instanceof Outcome.Found(_, long version) ? version : 0;
  }

  private Outcome read(int client, Store store, String key) throws Exception {
    return call(client, key, new Call.Get(), () -> store.get(key));
  }

  private void write(int client, Store store, long number) throws Exception {
    String key = keyOf(number);
    // The checker is fastest if each value is unique, and ends with a character that occurs nowhere else.
    String value = client + "." + number + ";";
    if (store.hasVersions() && ThreadLocalRandom.current().nextInt(3) > 0) {
      call(client, key, new Call.Put(value), () -> store.put(key, value));
    } else {
      long version = versionOf(read(client, store, key));
      call(client, key, new Call.Cas(version, value), () -> store.putIfVersion(key, value, version));
    }
  }

  private Outcome call(int client, String key, Call call, Callable<Outcome> request) throws Exception {
    long invoked = Time.nowNanos();
    Outcome outcome = new Outcome.Unknown();
    try {
      outcome = request.call();
      return outcome;
    } catch (Store.NotApplied refusal) {
      outcome = new Outcome.NotApplied();
      throw refusal;
    } finally {
      history.add(new Operation(client, key, call, outcome, invoked, Time.nowNanos()));
    }
  }

  private static String keyOf(long number) {
    return KEYS.get((int) (number % KEYS.size()));
  }
}
