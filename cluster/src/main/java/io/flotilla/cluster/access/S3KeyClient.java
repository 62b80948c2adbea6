package io.flotilla.cluster.access;

import io.flotilla.cluster.Background;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.admin.RegistryChanges;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.SectionClient;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Creates S3 keys, and keeps a copy of their secrets. Thread-safe.
 *
 * <p>A key is a token of the {@link AccessList}, so one command revokes it, or removes it with its name. Its secret is stored
 * before the key, and dropped after it. So a listed key always has a secret, wherever a node crashes.
 */
public final class S3KeyClient {
  /** The secrets travel in one message. */
  static final int MAX_KEYS = 2_000;

  private static final Duration LIMIT = Duration.ofSeconds(5);
  /** Ids and secrets have the lengths of those of AWS, because some clients check them. */
  private static final Pattern ID = Pattern.compile("FL[0-9A-F]{18}");
  private static final int ID_DIGITS = 18;
  private static final int SECRET_DIGITS = 40;
  private static final int GENERATION_DIGITS = 16;
  private final SectionClient section;
  private final AccessClient access;
  /** By slot. */
  private final Map<String, String> secrets = new ConcurrentHashMap<>();

  public S3KeyClient(GroupClient groups, AccessClient access) {
    this.section = new SectionClient(groups, MetaSection.S3_SECRETS, LIMIT);
    this.access = access;
  }

  public static String newId() {
    return "FL" + Secrets.create().substring(0, ID_DIGITS).toUpperCase(Locale.ROOT);
  }

  /** Whether {@link #newId} can give this text. */
  public static boolean isId(String text) {
    return ID.matcher(text).matches();
  }

  public static String newSecret() {
    return Secrets.create().substring(0, SECRET_DIGITS);
  }

  /** Adds a new or restored key to the list that was read, or to a newer one. A key with its id stays as it is. */
  public CompletionStage<AdminReply> create(AccessList read, AccessList.Token key, String secret) {
    return add(read, key, secret, list -> list.s3Key(key.id()).map(_ -> new AdminReply.Done()));
  }

  /**
   * Adds a key that an administrator has chosen, and that follows the {@link S3KeyRules}.
   *
   * @param asOf the number of the only list that may get the key. Otherwise a late copy of the request could bring back a revoked secret
   */
  public CompletionStage<AdminReply> addGiven(AccessList read, AccessList.Token key, String secret, OptionalLong asOf) {
    return add(read, key, secret, list -> {
      Optional<AccessList.Token> same = list.tokens().values().stream().filter(token -> token.id().equals(key.id())).findFirst();
      if (same.isPresent()) {
        return Optional.of(new AdminReply.Conflict("the user %s has a key or token with this id; to change the secret, revoke it first"
            .formatted(same.get().name())));
      }
      return asOf.orElse(list.number()) == list.number() ? Optional.empty()
          : Optional.of(new AdminReply.Conflict("the users have %s; check them before you try again".formatted(RegistryCommand.AsOf.OUTDATED)));
    });
  }

  /** {@code instead} gives the reply for a list that must not get the key. */
  private record Addition(AccessList.Token key, String slot, String secret, Function<AccessList, Optional<AdminReply>> instead) {
    @Override
    public String toString() {
      return key.toString();
    }
  }

  private CompletionStage<AdminReply> add(AccessList read, AccessList.Token key, String secret,
      Function<AccessList, Optional<AdminReply>> instead) {
    String slot = key.id() + "/" + Secrets.create().substring(0, GENERATION_DIGITS);
    return add(read, new Addition(key, slot, secret, instead));
  }

  /** Each attempt stores the secret again, because the change that came first may have dropped it. */
  private CompletionStage<AdminReply> add(AccessList list, Addition addition) {
    if (list.tokens().containsKey(addition.slot)) {
      return new AdminReply.Done().now();
    }
    Optional<AdminReply> other = addition.instead.apply(list).or(() -> obstacleIn(list, addition.key));
    if (other.isPresent()) {
      return other.get().now();
    }
    AccessList next = list.withToken(addition.slot, addition.key);
    return RegistryChanges.with(update(list, Map.of(addition.slot, new S3Secrets.Secret(addition.secret, next.number()))),
        _ -> access.propose(next, stored -> add(stored, addition)));
  }

  private static Optional<AdminReply> obstacleIn(AccessList list, AccessList.Token key) {
    if (!list.names().containsKey(key.name())) {
      return Optional.of(new AdminReply.NotFound("the user %s does not exist".formatted(key.name())));
    }
    return list.s3Slots().size() < MAX_KEYS ? Optional.empty()
        : Optional.of(new AdminReply.Conflict("a cluster has at most %d S3 keys; revoke unused ones first".formatted(MAX_KEYS)));
  }

  /** Drops the secrets of the keys that have ended since this list. If that fails, the next change of a key drops them. */
  public CompletionStage<?> dropEndedSince(AccessList earlier) {
    AccessList list = access.copy().orElse(earlier);
    return list.s3Slots().containsAll(earlier.s3Slots()) ? CompletableFuture.completedFuture(null) : update(list, Map.of());
  }

  /** Keeps the copies of the list and of the secrets up to date, so that all keys work while {@code meta} has no leader. */
  public void follow(ClientTime time) {
    access.follow(time, () -> access.copy().ifPresent(list -> Background.watch("The copying of S3 keys", copySecrets(list))));
  }

  /** Brings both copies up to date now. False if {@code meta} does not answer. */
  public CompletionStage<Boolean> refresh() {
    return access.read().thenCompose(list -> list.map(this::copySecrets).orElseGet(() -> CompletableFuture.completedFuture(false)));
  }

  /** The latest list that this node has seen. */
  public Optional<AccessList> list() {
    return access.copy();
  }

  /** From the copy, for the key that has the id in this list. It may have ended since. */
  public Optional<String> secretOf(AccessList list, String id) {
    return list.s3SlotOf(id).map(secrets::get);
  }

  private CompletionStage<Boolean> copySecrets(AccessList list) {
    return secrets.keySet().containsAll(list.s3Slots()) ? CompletableFuture.completedFuture(true)
        : send(GroupRequest.Kind.QUERY, new byte[0]).thenApply(stored -> {
          stored.ifPresent(this::keep);
          return stored.isPresent();
        });
  }

  /** Replies may overtake each other, so the latest list decides which secrets leave the copy. */
  private synchronized void keep(S3Secrets stored) {
    secrets.keySet().retainAll(access.copy().orElseThrow().s3Slots());
    stored.byId().forEach((slot, secret) -> secrets.put(slot, secret.text()));
  }

  private CompletionStage<Optional<S3Secrets>> update(AccessList stored, Map<String, S3Secrets.Secret> added) {
    return send(GroupRequest.Kind.RECLAIMING_COMMAND, S3Secrets.Update.CODEC.encode(S3Secrets.Update.of(stored, added)));
  }

  private CompletionStage<Optional<S3Secrets>> send(GroupRequest.Kind kind, byte[] payload) {
    return section.send(kind, payload, S3Secrets.CODEC::decodeTrusted);
  }
}
