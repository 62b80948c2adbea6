package io.flotilla.cli.admin;

import static io.flotilla.cli.common.AdminRequests.path;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.DatedChange;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.Tables;
import io.flotilla.signer.ClientKey;
import io.flotilla.signer.CredentialsFile;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code flotilla access}: names, permissions and tokens. */
@Command(name = "access", preprocessor = AdminRequests.ShowByDefault.class, description = "Manages the users of the REST API, etcd's port and the S3 port.",
    footer = {"", "The first administrator, on a node's machine:", "  flotilla access add NAME --admin --token --data DIR [--endpoint URL]"})
public final class AccessCommand {
  static final class PermissionOptions {
    @Option(names = "--read", paramLabel = "PREFIX", description = "read and watch the keys and locks with this prefix; '' for all. "
        + "For files, the prefix begins with s3://")
    private List<String> read = new ArrayList<>();

    @Option(names = "--write", paramLabel = "PREFIX", description = "also change them")
    private List<String> write = new ArrayList<>();

    @Option(names = "--operate", description = "see and change shards, groups and nodes")
    private boolean operate;

    @Option(names = "--jobs", description = "run built-in jobs on the user's own prefixes and in flotilla.mapreduce.folders")
    private boolean jobs;

    @Option(names = "--admin", description = "everything, including this command and jobs from a jar")
    private boolean admin;

    /** The permissions of this user that the options lack. */
    private List<String> droppedFrom(JsonNode user) {
      if (admin) {
        return List.of();
      }
      Map<String, Boolean> kept = Map.of("admin", false, "operate", operate, "jobs", jobs);
      List<String> readable = Stream.concat(read.stream(), write.stream()).toList();
      return Stream.of(Stream.of("admin", "operate", "jobs").filter(flag -> user.path(flag).asBoolean() && !kept.get(flag)),
          droppedPrefixes(user, "read", readable), droppedPrefixes(user, "write", write)).flatMap(dropped -> dropped).toList();
    }

    private static Stream<String> droppedPrefixes(JsonNode user, String kind, List<String> kept) {
      return user.path(kind).valueStream().filter(old -> kept.stream().noneMatch(prefix -> covers(prefix, old.asString())))
          .map(old -> kind + " " + old);
    }

    /** Only a prefix with the same scheme counts for objects and etcd's keys. */
    private static boolean covers(String prefix, String old) {
      return old.startsWith(prefix) && Stream.of("s3://", "etcd://").allMatch(scheme -> old.startsWith(scheme) == prefix.startsWith(scheme));
    }
  }

  @Command(name = "list", description = "Lists the users with their permissions and token ids.")
  void list(@Mixin AdminRequests cluster) throws IOException {
    JsonNode access = cluster.send(Request.get(path("access")));
    Tables table = new Tables("NAME", "PERMISSIONS", "TOKENS");
    access.path("names").forEach(name -> table.row(name.path("name").asString(), permissionsOf(name), name.path("tokens").valueStream()
        .map(AccessCommand::describe).collect(Collectors.joining(", "))));
    cluster.print(access, table.text()
        + (access.path("accessControl").asBoolean() ? "" : "\nThis node also serves callers without a token: flotilla.access is not on."));
  }

  @Command(name = "add", description = "Adds a user, or sets all permissions of an existing one.")
  void add(@Mixin AdminRequests cluster, @Parameters(paramLabel = "NAME") String name, @Mixin PermissionOptions may,
      @Option(names = "--token", description = "also create a token, and print only that to standard output") boolean withToken,
      @Option(names = "--replace", description = "let an existing user lose the permissions that are not named") boolean mayDrop)
      throws IOException {
    DatedChange change = cluster.ofNames();
    List<String> dropped = change.state().path("names").valueStream().filter(user -> user.path("name").asString().equals(name))
        .flatMap(user -> may.droppedFrom(user).stream()).toList();
    if (!dropped.isEmpty() && !mayDrop) {
      throw new CommandFailedException("the user %s exists, and would lose: %s. Name these too, or add --replace. For another token, use 'access token'"
          .formatted(name, String.join(", ", dropped)));
    }
    JsonNode added = Endpoints.ok(change.send(Request.json("PUT", path("access", name),
        Map.of("read", may.read, "write", may.write, "operate", may.operate, "jobs", may.jobs, "admin", may.admin))));
    String summary = "The permissions of %s: %s.".formatted(name, permissionsOf(added));
    if (withToken) {
      cluster.sayProgress(summary);
      token(cluster, name, Optional.empty(), false);
    } else {
      cluster.print(added, summary);
      cluster.warnIfOpen();
    }
  }

  @Command(name = "remove", description = "Removes a user and its tokens. Its certificates no longer work either.")
  void remove(@Mixin AdminRequests cluster, @Parameters(paramLabel = "NAME") String name) throws IOException {
    DatedChange change = cluster.ofNames();
    if (!change.state().path("names").findValuesAsString("name").contains(name)) { // The node could take the request for a repeated one.
      throw new CommandFailedException("the user %s does not exist".formatted(name));
    }
    cluster.print(Endpoints.ok(change.send(Request.of("DELETE", path("access", name)))), name + " is removed.");
    cluster.warnIfOpen();
  }

  @Command(name = "token", description = "Creates a token and prints it. It cannot be shown again.")
  void token(@Mixin AdminRequests cluster, @Parameters(paramLabel = "NAME") String name,
      @Option(names = "--expires", paramLabel = "TIME", description = "such as 90d (default: never)") Optional<String> expires,
      @Option(names = "--s3", description = "create a key for S3 clients, and print it as an AWS credentials file") boolean s3)
      throws IOException {
    JsonNode created = cluster.send(Request.json("POST", path("access", name, s3 ? "s3-keys" : "tokens"),
        expires.map(time -> Map.of("expires", time)).orElse(Map.of())));
    cluster.print(created, s3 ? profileOf(created) : created.path("token").asString());
    cluster.warnIfOpen();
  }

  @Command(name = "import-key", description = "Gives a user an existing S3 key, so that its applications keep their credentials.")
  void importKey(@Mixin AdminRequests cluster, @Parameters(paramLabel = "NAME") String name,
      @Parameters(paramLabel = "FILE", description = "an AWS credentials file, or - for standard input") Path file,
      @Option(names = "--profile", paramLabel = "NAME", defaultValue = "default", description = "in that file (default: default)") String profile,
      @Option(names = "--expires", paramLabel = "TIME", description = "such as 90d (default: never)") Optional<String> expires)
      throws IOException {
    ClientKey key = CredentialsFile.read(file.toString().equals("-") ? Path.of("/dev/stdin") : file, profile);
    if (key.sessionToken().isPresent()) {
      throw new CommandFailedException(file + ": must have no aws_session_token, because temporary keys are not supported");
    }
    Map<String, String> body = new HashMap<>(Map.of("id", key.id(), "secret", key.secret()));
    expires.ifPresent(time -> body.put("expires", time));
    JsonNode added = Endpoints.ok(cluster.ofNames().send(Request.json("POST", path("access", name, "s3-keys", "import"), body)));
    cluster.print(added, "%s has the S3 key %s.".formatted(name, key.id()));
    cluster.warnIfOpen();
  }

  @Command(name = "revoke", description = "Revokes an S3 key, or a token with its logins and watches.")
  void revoke(@Mixin AdminRequests cluster,
      @Parameters(paramLabel = "TOKEN-ID", description = "the ID in flotilla_ID_SECRET, or the access key id") String id) throws IOException {
    DatedChange change = cluster.ofNames();
    String name = change.state().path("names").valueStream().filter(entry -> entry.findValuesAsString("id").contains(id))
        .findFirst().orElseThrow(() -> new CommandFailedException("no token has this id; 'access list' shows the ids")).path("name").asString();
    JsonNode revoked = Endpoints.ok(change.send(Request.of("DELETE", path("access", name, "tokens", id))));
    cluster.print(revoked, "The token %s of %s is revoked.".formatted(id, name));
    cluster.warnIfOpen();
  }

  private static String profileOf(JsonNode key) {
    return CredentialsFile.textOf(new ClientKey(key.path("id").asString(), key.path("secret").asString())).strip();
  }

  private static String describe(JsonNode token) {
    return token.path("id").asString() + (token.path("s3").asBoolean() ? " (S3)" : "")
        + (token.hasNonNull("expires") ? " until " + token.path("expires").asString() : "");
  }

  private static String permissionsOf(JsonNode name) {
    return Stream.concat(Stream.of("admin", "operate", "jobs").filter(flag -> name.path(flag).asBoolean()),
        Stream.of("read", "write").flatMap(kind -> name.path(kind).valueStream().map(prefix -> kind + " " + prefix)))
        .reduce((left, right) -> left + ", " + right).orElse("none");
  }
}
