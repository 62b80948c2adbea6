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
 * The sender of a request. Each {@code checkX} method answers 403 if a permission is missing. Its message names the refused part, {@code place}.
 *
 * @param name empty without access control
 * @param tokenId empty unless a token has proved the name
 * @param latest looks the credential up again, for requests that last
 */
public record Caller(String name, String tokenId, Permissions permissions, Supplier<Optional<Caller>> latest) {
  public static final Caller UNCHECKED = new Caller("", "", Permissions.ALL, () -> Optional.of(Caller.UNCHECKED));
  public static final Caller STRANGER = new Caller("", "", Permissions.NONE, Optional::empty);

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
    return Problem.of(Problem.Kind.FORBIDDEN, "%s: %s lacks the permission %s".formatted(place, name, permission))
        .with(Map.of("missing", "permission")).refused();
  }
}
