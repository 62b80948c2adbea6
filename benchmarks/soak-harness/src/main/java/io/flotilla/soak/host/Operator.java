package io.flotilla.soak.host;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs the archive's commands, one at a time. A command that fails is repeated, because a fault may be in progress. */
public final class Operator {
  /** The time for all attempts of one task. */
  public static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final ObjectMapper JSON = new ObjectMapper();

  private interface Task<T> {
    T attempt(long deadlineNanos) throws IOException, InterruptedException;
  }

  private final Setup setup;
  private final Cluster cluster;
  private final Path token;
  private final Path repository;

  public Operator(Setup setup, Cluster cluster) {
    this.setup = setup;
    this.cluster = cluster;
    token = setup.work().resolve("operator.token");
    repository = setup.work().resolve("backups");
  }

  /** Creates the operator's own user, the one of the clients, and the greedy one. */
  public Credentials createUsers() throws IOException, InterruptedException, TimeoutException {
    Files.writeString(token, withLocalToken("access", "add", "operator", "--admin", "--token"));
    String clientToken = run("access", "add", Certificates.CLIENT, "--write", "", "--write", "etcd://", "--write", "s3://",
        "--jobs", "--token");
    String greedyToken = run("access", "add", Credentials.GREEDY_USER, "--read", "", "--write", "etcd://greedy/", "--token");
    Properties key = new Properties();
    key.load(new StringReader(run("access", "token", Certificates.CLIENT, "--s3")));
    return new Credentials(cluster.certificates(), clientToken.strip(), key.getProperty("aws_access_key_id"),
        key.getProperty("aws_secret_access_key"), greedyToken.strip());
  }

  public void splitAt(String key) throws InterruptedException, TimeoutException {
    repeat("split a shard at " + key, deadline -> {
      JsonNode shard = shardOf(key, deadline);
      return shard.path("start").asString().equals(key) ? "" : ask(deadline, "shards", "split", shard.get("id").asString(), "--at", key);
    });
  }

  /** Moves the key's shard from g1 to g2, from g2 to g3, or from g3 to g1. */
  public void moveShardOf(String key) throws InterruptedException, TimeoutException {
    String from = repeat("find the shard of " + key, deadline -> shardOf(key, deadline)).get("group").asString();
    String to = "g" + (Integer.parseInt(from.substring(1)) % 3 + 1);
    repeat("move the shard of " + key, deadline -> ask(deadline, "shards", "move", shardOf(key, deadline).get("id").asString(), "--to", to));
  }

  public void setQuota(String prefix, int keys) throws InterruptedException, TimeoutException {
    run("quota", "set", prefix, "--keys", Integer.toString(keys));
  }

  public void finishUpgrade() throws InterruptedException, TimeoutException {
    run("upgrade", "finish");
  }

  public void drainAndRemove(Host host) throws InterruptedException, TimeoutException {
    run("nodes", "drain", host.name());
    run("nodes", "remove", host.name());
  }

  public void backUp() throws InterruptedException, TimeoutException {
    run("backup", "create", repository + "/", "--with-secrets");
  }

  /** Compares the replicas of all groups, and returns a line for each group. */
  public String checkReplicas() throws InterruptedException, TimeoutException {
    return run("check").strip();
  }

  /** Reads all backups of the run. */
  public void verifyBackups() throws IOException, InterruptedException {
    command(Time.nowNanos() + LIMIT.toNanos(), List.of("backup", "verify", repository.toString()));
  }

  public void restoreLastBackup() throws InterruptedException, TimeoutException {
    withLocalToken("backup", "restore", repository.toString(), "--tokens");
  }

  private JsonNode shardOf(String key, long deadlineNanos) throws IOException, InterruptedException {
    JsonNode answer = JSON.readTree(ask(deadlineNanos, "shards", "find", key, "--json"));
    return answer.has("shards") ? answer.get("shards").get(0) : answer;
  }

  private String run(String... words) throws InterruptedException, TimeoutException {
    return repeat(String.join(" ", words), deadline -> ask(deadline, words));
  }

  private String withLocalToken(String... words) throws InterruptedException, TimeoutException {
    Host host = cluster.permanent().getFirst();
    // The operator is outside the node's network namespace, so --data would not send the token of an older release.
    String file = host.node().data().resolve("access-token").toString();
    return repeat(String.join(" ", words), deadline -> connect(deadline, words, "--endpoint", host.url(), "--token-file", file));
  }

  private String ask(long deadlineNanos, String... words) throws IOException, InterruptedException {
    String endpoints = cluster.permanent().stream().map(Host::url).collect(Collectors.joining(","));
    return connect(deadlineNanos, words, "--endpoint", endpoints, "--token-file", token.toString());
  }

  private String connect(long deadlineNanos, String[] words, String... connection) throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(List.of(words));
    arguments.addAll(List.of(connection));
    arguments.addAll(List.of("--cacert", cluster.certificates().authority().toString()));
    return command(deadlineNanos, arguments);
  }

  private String command(long deadlineNanos, List<String> arguments) throws IOException, InterruptedException {
    Path output = setup.work().resolve("operator.out");
    Path errors = setup.work().resolve("operator.err");
    List<String> command = new ArrayList<>(List.of(Setup.launcherOf(setup.current()).toString()));
    command.addAll(arguments);
    String begun = Time.text(Time.nowNanos());
    Process process = new ProcessBuilder(command).redirectOutput(output.toFile()).redirectError(errors.toFile()).start();
    boolean hasEnded = process.waitFor(Duration.ofNanos(deadlineNanos - Time.nowNanos()));
    int status = process.destroyForcibly().waitFor();
    String entry = "---- %s to %s, status %d: %s%n%s".formatted(begun, Time.text(Time.nowNanos()), status,
        String.join(" ", arguments), Files.readString(errors));
    Files.writeString(setup.logs().resolve("operator.log"), entry, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    if (status != 0) {
      throw new IOException(hasEnded ? (Files.readString(output) + Files.readString(errors)).strip() : "the command did not end");
    }
    return Files.readString(output);
  }

  private static <T> T repeat(String what, Task<T> task) throws InterruptedException, TimeoutException {
    long deadlineNanos = Time.nowNanos() + LIMIT.toNanos();
    // The deadline may cut the last attempt short, so only the one before it may show the cause.
    Optional<String> before = Optional.empty();
    while (true) {
      try {
        return task.attempt(deadlineNanos);
      } catch (IOException | JacksonException failure) {
        if (Time.nowNanos() + PAUSE.toNanos() > deadlineNanos) {
          throw new TimeoutException("could not %s within %d s: %s%s".formatted(what, LIMIT.toSeconds(), failure.getMessage(),
              before.map(reason -> "\nThe attempt before: " + reason).orElse("")));
        }
        before = Optional.ofNullable(failure.getMessage());
        Thread.sleep(PAUSE);
      }
    }
  }
}
