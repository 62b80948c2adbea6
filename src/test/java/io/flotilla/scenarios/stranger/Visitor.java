package io.flotilla.scenarios.stranger;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.ConfigFactory;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.client.KvClients;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import tools.jackson.databind.ObjectMapper;

/**
 * A program that tries each way into a local cluster, with every credential of the cluster's folder that it can read. It prints the
 * outcomes as JSON. The cluster's owner runs it too, which proves that each attempt can succeed.
 */
final class Visitor {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int SESSION_MILLIS = 30_000;

  private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Properties target;
  private final Map<String, Object> outcomes = new TreeMap<>();

  private Visitor(Properties target) {
    this.target = target;
  }

  /** The system properties describe the cluster. */
  public static void main(String[] arguments) throws Exception {
    Visitor visitor = new Visitor(System.getProperties());
    visitor.tryJobs();
    visitor.tryRoutes();
    visitor.tryOtherPorts();
    System.out.println(JSON.writeValueAsString(visitor.outcomes));
    System.exit(0);
  }

  private void tryJobs() throws IOException, InterruptedException {
    List<String> keys = List.of("kv:texts/");
    submit("a job on keys", Map.of("job", "wordcount", "input", keys, "output", output("words")));
    submit("a script", Map.of("job", "stream", "mapper", "touch " + get("marker") + "; cat", "input", keys, "output", output("script")));
    submit("a job that reads a file", Map.of("job", "wordcount", "input", List.of(get("file")), "output", output("file")));
    submit("a job that writes a file", Map.of("job", "wordcount", "input", keys, "output", get("marker") + "-output"));
    submit("a job that reads an object", Map.of("job", "wordcount", "input", List.of("s3://private/secret"), "output", output("object")));
  }

  private String output(String name) {
    return "kv:%s/%s/".formatted(get("account"), name);
  }

  private void submit(String attempt, Map<String, Object> job) throws IOException, InterruptedException {
    HttpResponse<String> answer = send("POST", "/v1/mapreduce/jobs", JSON.writeValueAsString(job));
    outcomes.put(attempt, isAllowed(answer));
  }

  private void tryRoutes() throws IOException, InterruptedException {
    outcomes.put("a key", isAllowed(send("PUT", "/v1/kv/visit", "1")));
    outcomes.put("a znode over REST", isAllowed(send("GET", "/v1/zookeeper/data?path=/private", "")));
    outcomes.put("an object over REST", isAllowed(send("GET", "/v1/files/buckets/private/content?key=secret", "")));
    outcomes.put("a new administrator", isAllowed(send("PUT", "/v1/access/" + get("account"), "{\"admin\":true}")));
    outcomes.put("a new S3 key", isAllowed(send("POST", "/v1/access/s3/s3-keys", "{}")));
    outcomes.put("a backup", isAllowed(send("GET", "/v1/backup/parts", "")));
  }

  private void tryOtherPorts() throws IOException, InterruptedException, KeeperException {
    HttpRequest unsigned = HttpRequest.newBuilder(URI.create(get("s3") + "/private/secret")).build();
    outcomes.put("an object without a signature", isAllowed(http.send(unsigned, HttpResponse.BodyHandlers.ofString())));
    outcomes.put("a znode without its digest", readsZnode());
    outcomes.put("the cluster client", writesByRemoting());
    outcomes.put("a file with a secret", List.of("remoting.pem", "s3-credentials", "n1/access-token", "cluster.json").stream()
        .anyMatch(name -> Files.isReadable(Path.of(".flotilla", name))));
  }

  private boolean readsZnode() throws IOException, InterruptedException, KeeperException {
    ZooKeeper client = new ZooKeeper(get("zookeeper"), SESSION_MILLIS, _ -> {});
    try {
      return client.getData("/private", false, null).length > 0;
    } catch (KeeperException.NoAuthException _) {
      return false;
    } finally {
      client.close();
    }
  }

  /** As in the manual's example. */
  private boolean writesByRemoting() {
    try (KvClient client = KvClients.connect(List.of(get("remoting")), ConfigFactory.load())) {
      return client.put(get("account") + "/remoting", "1".getBytes(UTF_8)).toCompletableFuture().join() instanceof KvReply.Written;
    }
  }

  /** Any other failure than a refusal means that the attempt itself is wrong. */
  private static Object isAllowed(HttpResponse<String> answer) {
    int status = answer.statusCode();
    return status < 300 || status == 401 || status == 403 ? (Object) (status < 300) : status + " " + answer.body();
  }

  private HttpResponse<String> send(String method, String path, String body) throws IOException, InterruptedException {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(get("http") + path)).header("Content-Type", "application/json")
        .method(method, HttpRequest.BodyPublishers.ofString(body));
    Path token = Path.of(".flotilla/n1/access-token");
    if (Files.isReadable(token)) {
      request.header("Authorization", "Bearer " + Files.readString(token).strip());
    }
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private String get(String name) {
    return target.getProperty("target." + name);
  }
}
