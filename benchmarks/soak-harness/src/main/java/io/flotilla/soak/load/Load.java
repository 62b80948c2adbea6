package io.flotilla.soak.load;

import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.soak.check.History;
import io.flotilla.soak.check.Rule;
import io.flotilla.soak.check.WatchedVersions;
import io.flotilla.soak.host.Credentials;
import io.flotilla.soak.host.Host;
import io.flotilla.soak.host.Time;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** The clients of all services for one cluster. */
public final class Load implements AutoCloseable {
  /** Shards begin at these keys, so that transfers and the watcher span several groups. */
  public static final List<String> SHARD_BORDERS = List.of(Bank.ACCOUNTS.get(5), Ballast.key(0), KeyedLoad.KEYS.get(2));
  /** One key for each kind of data that a shard can have. */
  public static final List<String> MOVABLE = List.of(Bank.ACCOUNTS.getFirst(), Bank.ACCOUNTS.getLast(), Ballast.key(1000),
      KeyedLoad.KEYS.getFirst(), KeyContender.LOCK);
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final Duration WATCH_LIMIT = Duration.ofSeconds(30);

  private final Rule watchRule = new Rule("Watchers miss and repeat no event", "events");
  private final Map<Service, KeyedLoad> keyed = new EnumMap<>(Service.class);
  private final List<Worker> workers = new ArrayList<>();
  private final Route anyNode;
  private final Bank bank;
  private final Contenders contenders;
  private final Ballast ballast;
  private final Neighbours neighbours;
  private KeyWatcher keyWatcher;
  private EtcdWatcher etcdWatcher;
  private Worker etcdWatcherUpkeep;

  /** Connects, but changes nothing. */
  public Load(List<Host> hosts, Credentials credentials) throws Exception {
    List<Route> routes = Route.all(hosts, credentials);
    anyNode = routes.getLast();
    add(new KeyedLoad(Service.KEYS, routes, PAUSE, route -> new KeyStore(route.thinClient())));
    add(new KeyedLoad(Service.REGISTERS, routes, PAUSE.multipliedBy(2), route -> new RegisterStore(route.thinClient())));
    add(new KeyedLoad(Service.ETCD, routes, PAUSE, route -> new EtcdStore(EtcdStore.connect(route))));
    add(new KeyedLoad(Service.ZNODES, routes, PAUSE, ZnodeStore::connect));
    add(new KeyedLoad(Service.OBJECTS, routes, PAUSE.multipliedBy(3), ObjectStore::new));
    bank = new Bank(routes);
    contenders = new Contenders(routes);
    ballast = new Ballast(anyNode);
    neighbours = new Neighbours(routes.subList(0, hosts.size()), anyNode);
  }

  /** Creates the data set in an empty cluster, and starts all workers except the neighbours'. */
  public void start() throws IOException, InterruptedException, TimeoutException {
    try (ObjectStore objects = new ObjectStore(anyNode)) {
      Retries.untilAnswered("creating the bucket", () -> {
        objects.createBucket();
        return objects;
      });
    }
    bank.openAccounts();
    ballast.load();
    keyWatcher = new KeyWatcher(anyNode, watchRule);
    etcdWatcher = new EtcdWatcher(anyNode, watchRule);
    etcdWatcherUpkeep = etcdWatcher.worker();
    etcdWatcherUpkeep.start();
    keyed.values().forEach(load -> workers.addAll(load.workers()));
    workers.addAll(bank.workers());
    workers.addAll(contenders.workers());
    workers.add(ballast.worker());
    workers.forEach(Worker::start);
  }

  public Neighbours neighbours() {
    return neighbours;
  }

  public List<Worker> workers() {
    return List.copyOf(workers);
  }

  public List<Rule> rules() {
    return Stream.of(List.of(bank.rule(), watchRule), contenders.rules(), neighbours.rules()).flatMap(List::stream).toList();
  }

  public Map<Service, History> histories() {
    Map<Service, History> histories = new EnumMap<>(Service.class);
    keyed.forEach((service, load) -> histories.put(service, load.history()));
    return histories;
  }

  /** Describes the clients and services without a success since this time. It leaves out the clients that may use an excused host. */
  public List<String> lateClients(long sinceNanos, List<Host> excused) {
    Stream<String> waiting = workers.stream().filter(worker -> excused.stream().noneMatch(worker::mayUse))
        .filter(worker -> worker.recoveredAfter(sinceNanos).isEmpty()).map(Worker::toString);
    Stream<String> withoutWrite = keyed.values().stream().filter(load -> !load.history().hasWriteAfter(sinceNanos))
        .map(load -> load.service().title() + ": no write has succeeded");
    return Stream.concat(waiting, withoutWrite).toList();
  }

  public void stop() throws InterruptedException {
    List<Worker> all = Stream.concat(workers.stream(), neighbours.workers().stream()).toList();
    all.forEach(Worker::askToStop);
    for (Worker worker : all) {
      worker.awaitStop();
    }
  }

  /** Call this after {@link #stop}. */
  public void checkThatWatchersHaveCaughtUp() throws IOException, InterruptedException, TimeoutException {
    checkHasCaughtUp(keyWatcher.versions(), Service.KEYS);
    checkHasCaughtUp(etcdWatcher.versions(), Service.ETCD);
    etcdWatcherUpkeep.askToStop();
    etcdWatcherUpkeep.awaitStop();
    keyWatcher.close();
    etcdWatcher.close();
  }

  /** Reads the data of all services, and throws if some of it is unreadable, damaged or miscounted. The result is equal if the data is. */
  public Map<String, Object> contents() throws IOException, InterruptedException, TimeoutException {
    neighbours.settle();
    Map<String, Object> contents = new TreeMap<>();
    for (KeyedLoad load : keyed.values()) {
      Map<String, Outcome> reads = load.readAll();
      if (load.service() == Service.REGISTERS) {
        // A restore raises their versions, so that a conditional write with a former version fails.
        reads.replaceAll((_, read) -> read instanceof Outcome.Found(String value, long _) ? new Outcome.Found(value, 1) : read);
      }
      contents.put(load.service().title(), reads);
    }
    contents.put(Service.TRANSFERS.title(), bank.balances());
    String damage = ballast.damage();
    if (!damage.isEmpty()) {
      throw new IOException(damage);
    }
    return contents;
  }

  @Override
  public void close() {
    keyed.values().forEach(KeyedLoad::close);
    bank.close();
    contenders.close();
    ballast.close();
    neighbours.close();
  }

  private void add(KeyedLoad load) {
    keyed.put(load.service(), load);
  }

  private void checkHasCaughtUp(WatchedVersions watcher, Service service) throws IOException, InterruptedException, TimeoutException {
    Map<String, Long> latest = new TreeMap<>();
    for (Map.Entry<String, Outcome> read : keyed.get(service).readAll().entrySet()) {
      latest.put(read.getKey(), KeyedLoad.versionOf(read.getValue()));
    }
    if (!Time.holdsWithin(WATCH_LIMIT, () -> watcher.hasReached(latest))) {
      watcher.checkHasReached(latest);
    }
  }
}
