package io.flotilla.http;

import io.flotilla.cluster.access.Permissions;
import io.flotilla.cluster.sharding.KeyRange;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The sender of a request. Each {@code checkX} method answers 403 if a permission is missing, or 401 if the caller has sent no
 * credential. Its message names the refused part, {@code place}.
 *
 * @param name empty without access control, unless the caller has sent a user's token
 * @param tokenId empty unless the caller has sent a token
 * @param latest looks the credential up again, for requests that last
 */
public record Caller(String name, String tokenId, Permissions permissions, Supplier<Optional<Caller>> latest) {
  /** For each 401. */
  public static final String TOKEN_ADVICE = "An administrator's token is in the file access-token in the node's data folder, such as "
      + ".flotilla/n1/access-token. Send it to that node, in the header 'Authorization: Bearer TOKEN'";
  public static final Caller STRANGER = new Caller("", "", Permissions.NONE, Optional::empty);

  /** A caller without a credential. */
  public static Caller anonymous(Permissions permissions) {
    return new Caller("", "", permissions, () -> Optional.of(anonymous(permissions)));
  }

  public boolean isAnonymous() {
    return name.isEmpty() && tokenId.isEmpty();
  }

  /** For what a permission allows only to a known user. With {@code flotilla.insecure = on}, no caller needs a token. */
  public void checkHasToken(String place) {
    if (isAnonymous() && !permissions.admin()) {
      throw unauthorized(place + ": needs a token");
    }
  }

  public void check(String place, RequiredPermission required) {
    if (!required.isMetBy(permissions)) {
      throw forbidden(place, required.name().toLowerCase(Locale.ROOT));
    }
  }

  public void checkKey(String place, String key, boolean writes) {
    if (!(writes ? permissions.mayWrite(key) : permissions.mayRead(key))) {
      throw forbidden(place, "%s for '%s'".formatted(writes ? "write" : "read", key));
    }
  }

  public void checkRange(String place, KeyRange range) {
    if (!permissions.mayRead(range)) {
      throw forbidden(place, "read for all keys in " + range);
    }
  }

  public void checkWriteRange(String place, KeyRange range) {
    if (!permissions.mayWrite(range)) {
      throw forbidden(place, "write for all keys in " + range);
    }
  }

  public boolean mayStillRead(KeyRange range) {
    return latest.get().filter(now -> now.permissions.mayRead(range)).isPresent();
  }

  /** Each name has its own sessions. Otherwise a client could fetch the stored replies of another. */
  UUID sessionOf(UUID chosen) {
    return name.isEmpty() ? chosen : UUID.nameUUIDFromBytes((chosen + name).getBytes(StandardCharsets.UTF_8));
  }

  public RefusedException forbidden(String place, String permission) {
    if (isAnonymous()) {
      return unauthorized("%s: needs a token with the permission %s".formatted(place, permission));
    }
    return Problem.of(Problem.Kind.FORBIDDEN, "%s: %s lacks the permission %s".formatted(place, name, permission))
        .with(Map.of("missing", "permission")).refused();
  }

  private static RefusedException unauthorized(String detail) {
    return Problem.of(Problem.Kind.UNAUTHORIZED, detail + ". " + TOKEN_ADVICE).refused();
  }
}
