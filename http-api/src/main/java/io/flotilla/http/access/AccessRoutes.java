package io.flotilla.http.access;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.access.Permissions;
import io.flotilla.cluster.access.S3KeyClient;
import io.flotilla.cluster.access.S3KeyRules;
import io.flotilla.cluster.access.Secrets;
import io.flotilla.http.AdminAnswers;
import io.flotilla.http.Answers;
import io.flotilla.http.AsOfHeader;
import io.flotilla.http.Bodies;
import io.flotilla.http.Call;
import io.flotilla.http.Durations;
import io.flotilla.http.HttpSettings;
import io.flotilla.http.JsonFields;
import io.flotilla.http.Problem;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/** {@code /v1/access}: names, their permissions and their tokens. */
public final class AccessRoutes {
  private static final int ID_LENGTH = 12;
  private static final Duration MAX_LIFETIME = Duration.ofDays(3650);

  // The responses. See Json.write.
  private record Names(boolean accessControl, List<NameJson> names, long number) {}

  private record NameJson(String name, @JsonUnwrapped Permissions permissions, List<TokenJson> tokens) {}

  private record TokenJson(String id, Optional<String> expires, boolean s3) {}

  private record NewToken(String token, String id, Optional<String> expires) {}

  private record NewS3Key(String id, String secret, Optional<String> expires) {}

  private final AccessClient access;
  private final S3KeyClient s3Keys;
  private final HttpSettings settings;
  private final Bodies bodies;

  public AccessRoutes(AccessClient access, S3KeyClient s3Keys, HttpSettings settings, Bodies bodies) {
    this.access = access;
    this.s3Keys = s3Keys;
    this.settings = settings;
    this.bodies = bodies;
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/access", RequiredPermission.ADMIN, this::list),
        Route.put("/v1/access/{name}", RequiredPermission.ADMIN, this::put),
        Route.delete("/v1/access/{name}", RequiredPermission.ADMIN, this::remove),
        Route.post("/v1/access/{name}/tokens", RequiredPermission.ADMIN, this::addToken),
        Route.post("/v1/access/{name}/s3-keys", RequiredPermission.ADMIN, this::addS3Key),
        Route.post("/v1/access/{name}/s3-keys/import", RequiredPermission.ADMIN, this::importS3Key),
        Route.delete("/v1/access/{name}/tokens/{token}", RequiredPermission.ADMIN, this::revoke));
  }

  private CompletionStage<Response> list(Call call) {
    call.query();
    return AdminAnswers.show(access.read(), list -> CompletableFuture.completedFuture(Answers.json(
        new Names(settings.controlsAccess(), list.names().keySet().stream().map(name -> json(list, name)).toList(), list.number()))));
  }

  private CompletionStage<Response> put(Call call) {
    String name = name(call);
    return bodies.readObject(call, List.of("read", "write", "operate", "jobs", "admin"), body -> {
      Predicate<String> isSet = flag -> body.has(flag) && body.bool(flag);
      Permissions permissions =
          new Permissions(prefixes(body, "read"), prefixes(body, "write"), isSet.test("operate"), isSet.test("jobs"), isSet.test("admin"));
      UnaryOperator<AccessList> change = list -> list.withName(name, permissions);
      return AdminAnswers.show(access.read(), list -> change(call, list, change, Answers.json(json(change.apply(list), name))));
    });
  }

  private CompletionStage<Response> remove(Call call) {
    String name = name(call);
    return AdminAnswers.show(access.read(), list -> {
      if (!mayBeRepeated(call, list)) {
        checkExists(list, name);
      }
      return change(call, list, current -> current.withoutName(name), Answers.json(Map.of("removed", true)));
    });
  }

  private CompletionStage<Response> addToken(Call call) {
    AsOfHeader.checkAbsent(call);
    String name = name(call);
    return bodies.readOptional(call, "expires", expires -> {
      AccessList.Token token = new AccessList.Token(Secrets.create().substring(0, ID_LENGTH), name, expires.map(AccessRoutes::endMillis));
      String secret = "flotilla_" + token.id() + "_" + Secrets.create();
      return ofExisting(name, list -> change(call, list, current -> current.withToken(Secrets.hash(secret), token),
          Answers.json(new NewToken(secret, token.id(), expiry(token))).withStatus(201)));
    });
  }

  private CompletionStage<Response> addS3Key(Call call) {
    AsOfHeader.checkAbsent(call);
    String name = name(call);
    return bodies.readOptional(call, "expires", expires -> {
      AccessList.Token key = new AccessList.Token(S3KeyClient.newId(), name, expires.map(AccessRoutes::endMillis));
      String secret = S3KeyClient.newSecret();
      Response created = Answers.json(new NewS3Key(key.id(), secret, expiry(key))).withStatus(201);
      return ofExisting(name, list -> s3Keys.create(list, key, secret).thenApply(reply -> AdminAnswers.of(reply, created)));
    });
  }

  private CompletionStage<Response> importS3Key(Call call) {
    OptionalLong asOf = AsOfHeader.of(call);
    String name = name(call);
    return bodies.readObject(call, List.of("id", "secret", "expires"), body -> {
      String id = body.string("id");
      String secret = body.string("secret");
      throwIfPresent(S3KeyRules.problemOfId(id), body, "id");
      throwIfPresent(S3KeyRules.problemOfSecret(secret, id), body, "secret");
      AccessList.Token key = new AccessList.Token(id, name, body.optionalString("expires").map(AccessRoutes::endMillis));
      Response created = Answers.json(new TokenJson(id, expiry(key), true)).withStatus(201);
      return ofExisting(name, list -> s3Keys.addGiven(list, key, secret, asOf).thenApply(reply -> AdminAnswers.of(reply, created)));
    });
  }

  private static void throwIfPresent(Optional<String> problem, JsonFields body, String field) {
    if (problem.isPresent()) {
      throw body.refused(field, problem.get());
    }
  }

  private static long endMillis(String lifetime) {
    return System.currentTimeMillis() + Durations.parse("body at /expires", lifetime, Duration.ofSeconds(1), MAX_LIFETIME).toMillis();
  }

  private CompletionStage<Response> revoke(Call call) {
    String name = name(call);
    String id = call.text("token");
    return AdminAnswers.show(access.read(), list -> {
      if (!mayBeRepeated(call, list) && list.tokensOf(name).stream().noneMatch(token -> token.id().equals(id))) {
        checkExists(list, name);
        throw Problem.of(Problem.Kind.NOT_FOUND, "%s has no token with this id".formatted(name)).refused();
      }
      return change(call, list, current -> current.withoutToken(id), Answers.json(Map.of("revoked", true)));
    });
  }

  private CompletionStage<Response> ofExisting(String name, Function<AccessList, CompletionStage<Response>> use) {
    return AdminAnswers.show(access.read(), list -> {
      checkExists(list, name);
      return use.apply(list);
    });
  }

  private static void checkExists(AccessList list, String name) {
    if (!list.names().containsKey(name)) {
      throw Problem.of(Problem.Kind.NOT_FOUND, "the user %s does not exist".formatted(name)).refused();
    }
  }

  /** Whether an earlier copy of the request may have changed the list. */
  private static boolean mayBeRepeated(Call call, AccessList list) {
    return AsOfHeader.of(call).orElse(list.number()) < list.number();
  }

  private CompletionStage<Response> change(Call call, AccessList read, UnaryOperator<AccessList> change, Response done) {
    OptionalLong asOf = AsOfHeader.of(call);
    return (asOf.isPresent() ? access.changeAsOf(asOf.getAsLong(), read, change) : access.change(read, change))
        .thenCompose(reply -> s3Keys.dropEndedSince(read).thenApply(_ -> AdminAnswers.of(reply, done)));
  }

  private static String name(Call call) {
    call.query();
    String name = call.text("name");
    if (!AccessList.NAME.matcher(name).matches()) {
      throw Problem.badRequest("name: must be a letter or digit, followed by up to 63 letters, digits and . _ @ -, not '%s'".formatted(name)).refused();
    }
    return name;
  }

  private static List<String> prefixes(JsonFields body, String field) {
    List<JsonNode> elements = body.has(field) ? body.array(field) : List.of();
    if (!elements.stream().allMatch(element -> element.isString() && StandardCharsets.UTF_8.newEncoder().canEncode(element.stringValue()))) {
      throw body.refused(field, "must be an array of prefixes, each a string of valid Unicode");
    }
    return elements.stream().map(JsonNode::stringValue).toList();
  }

  private static NameJson json(AccessList list, String name) {
    return new NameJson(name, list.names().get(name), list.tokensOf(name).stream()
        .map(token -> new TokenJson(token.id(), expiry(token), list.s3Key(token.id()).isPresent())).toList());
  }

  private static Optional<String> expiry(AccessList.Token token) {
    return token.expiresMillis().map(millis -> Instant.ofEpochMilli(millis).toString());
  }
}
