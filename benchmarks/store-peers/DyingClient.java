import com.typesafe.config.ConfigFactory;
import io.flotilla.kv.client.KvClients;

/** Runs many transactions at once, and kills its own process in the middle of them. The argument is a contact. */
void main(String[] arguments) throws Exception {
  var client = KvClients.connect(List.of(arguments[0]), ConfigFactory.load());
  AtomicInteger count = new AtomicInteger();
  while (true) {
    Clients.perSecond(32, own -> {
      client.transact(tx -> {
        tx.put("a-dying" + own, new byte[1]);
        tx.put("z-dying" + own, new byte[1]);
        return own;
      });
      if (count.incrementAndGet() == 500) {
        new ProcessBuilder("kill", "-9", Long.toString(ProcessHandle.current().pid())).start();
      }
    });
  }
}
