import com.typesafe.config.ConfigFactory;
import io.flotilla.kv.client.KvClients;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;

/** Clients take one lock and release it at once. The arguments are a contact of Flotilla and ZooKeeper's servers. */
void main(String[] arguments) throws Exception {
  int clients = 16;
  for (int connections : List.of(1, clients)) {
    List<Callable<AutoCloseable>> flotilla = new ArrayList<>();
    List<Callable<AutoCloseable>> curator = new ArrayList<>();
    for (int connection = 0; connection < connections; connection++) {
      var client = KvClients.connect(List.of(arguments[0]), ConfigFactory.load());
      var framework = CuratorFrameworkFactory.newClient(arguments[1], new RetryForever(100));
      framework.start();
      framework.blockUntilConnected();
      for (int i = 0; i < clients / connections; i++) {
        var lease = client.lease("lock", Duration.ofSeconds(30)).join();
        var mutex = new InterProcessMutex(framework, "/lock");
        flotilla.add(() -> client.lock("lock", lease).join());
        curator.add(() -> {
          mutex.acquire();
          return mutex::release;
        });
      }
    }
    Pairs.compare("lock handovers/s, %d clients with %s, beside Curator".formatted(clients, connections == 1 ? "one connection" : "a connection each"),
        connections == 1 ? 12 : 3, () -> perSecond(flotilla), () -> perSecond(curator));
  }
  System.exit(0); // The threads of the open clients would keep the JVM running.
}

double perSecond(List<Callable<AutoCloseable>> locks) throws Exception {
  return Clients.perSecond(locks.size(), client -> locks.get(client).call().close());
}
