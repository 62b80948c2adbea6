package io.flotilla.http;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import io.flotilla.http.server.HttpServer;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A REST server in its own JVM, for {@link FloodTest}. It prints its port, and stops when its standard input ends. */
final class FloodedServer {
  private static final Path NODE_CONFIG = Path.of("../node/src/main/resources/flotilla-node.conf");
  private FloodedServer() {}

  /** A store that delays each write, as a log on disk would, and stores nothing. */
  private static final class SlowStore implements KvClient {
    private static final int WRITE_MILLIS = 20;

    @Override
    public CompletionStage<KvReply> execute(KvRequest request) {
      KvReply reply = request instanceof KvRequest.Put put ? new KvReply.Written(1, 1, put.value().length) : new KvReply.NotFound();
      return new CompletableFuture<KvReply>().completeOnTimeout(reply, WRITE_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public CompletionStage<KvReply> execute(KvRequest.Write write, SessionStamp stamp) {
      return execute(write);
    }

    @Override
    public void close() {}
  }

  @SuppressWarnings("SystemOut")   // the parent process reads the port from there
  public static void main(String[] args) throws Exception {
    Config config = ConfigFactory.parseString("""
        pekko { loglevel = WARNING, log-dead-letters = off, actor.provider = local }
        flotilla { kv.max-value-size = 1 MiB, http.port = 0, http.body-timeout = 600 s }
        """).withFallback(ConfigFactory.parseFile(NODE_CONFIG.toFile(), ConfigParseOptions.defaults().setAllowMissing(false))).withFallback(ConfigFactory.load());
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "flooded", config);
    HttpServer.Binding binding = TestServer.start(system, new SlowStore(), new FakeCluster(), new FakeJobs());
    System.out.println("port " + binding.address().getPort());
    System.in.readAllBytes();
    system.terminate();
  }
}
