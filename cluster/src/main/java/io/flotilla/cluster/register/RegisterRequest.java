package io.flotilla.cluster.register;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.OptionalLong;

/** An operation on one register. In {@code ifVersion}, 0 means that the register must have no value. */
public sealed interface RegisterRequest {
  int MAX_NAME_BYTES = 256;
  int MAX_VALUE_BYTES = 1024;

  String name();

  record Get(String name) implements RegisterRequest {}

  record Put(String name, byte[] value, OptionalLong ifVersion) implements RegisterRequest {
    public Put {
      value = value.clone();
    }
  }

  record Delete(String name, OptionalLong ifVersion) implements RegisterRequest {}

  /** The reply to a request that breaks a limit. Empty if the request is valid. */
  default Optional<RegisterReply> refusal() {
    return refusalOfName(name()).or(() -> switch (this) {
      case Get _ -> Optional.empty();
      case Put put when put.value.length > MAX_VALUE_BYTES -> Optional.of(new RegisterReply.TooLarge(put.value.length));
      case Put put -> refusalOfVersion(put.ifVersion);
      case Delete delete -> refusalOfVersion(delete.ifVersion);
    });
  }

  private static Optional<RegisterReply> refusalOfName(String name) {
    if (!UTF_8.newEncoder().canEncode(name)) {
      return invalid("the name of a register must be valid Unicode, but has half of a surrogate pair");
    }
    int bytes = name.getBytes(UTF_8).length;
    return bytes >= 1 && bytes <= MAX_NAME_BYTES ? Optional.empty()
        : invalid("the name of a register has %d bytes: must be 1 to %d".formatted(bytes, MAX_NAME_BYTES));
  }

  private static Optional<RegisterReply> refusalOfVersion(OptionalLong version) {
    return version.orElse(0) >= 0 ? Optional.empty() : invalid("version = " + version.getAsLong() + ": must be 0 or more");
  }

  private static Optional<RegisterReply> invalid(String message) {
    return Optional.of(new RegisterReply.Invalid(message));
  }
}
