package io.flotilla.zookeeper;

import com.typesafe.config.Config;
import io.flotilla.zookeeper.tree.AddressRange;
import io.flotilla.zookeeper.wire.Identity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;

/** Reads the identities that pass all checks of ACLs. */
final class SuperUsers {
  private static final String KEY = ZooKeeperSettings.BLOCK + ".super-users";
  /** An option {@code -D} can only give a text. The subject of a certificate has commas of its own. */
  private static final Pattern SEPARATOR = Pattern.compile(",(?=\\s*\\w+:)");
  /** The hash has 128, 160, 224, 256, 384 or 512 bits. */
  private static final Pattern DIGEST = Pattern.compile("[^:]*:(B{22}==|B{27}=|B{38}==|B{43}=|B{64}|B{86}==)".replace("B", "[A-Za-z0-9+/]"));

  private SuperUsers() {}

  /** The message of a refusal does not show the entry, because it may have a password by mistake. */
  static List<Identity> read(Config root) {
    Object value = root.getAnyRef(KEY);
    List<?> entries = value instanceof List || value instanceof Map ? root.getAnyRefList(KEY) // Numbered properties are a map.
        : SEPARATOR.splitAsStream(value.toString()).filter(entry -> !entry.isBlank()).toList();
    List<Identity> identities = new ArrayList<>();
    for (Object entry : entries) {
      identities.add(parse(String.valueOf(entry).strip()).orElseThrow(() -> new IllegalArgumentException(
          "%s, entry %d: must be sasl:NAME, x509:SUBJECT, ip:ADDRESS or digest:NAME:HASH, with the Base64 of the hash of NAME:PASSWORD"
              .formatted(KEY, identities.size() + 1))));
    }
    return identities;
  }

  private static Optional<Identity> parse(String entry) {
    String[] parts = entry.split(":", 2);
    Optional<String> id = Optional.of(parts[parts.length - 1]).filter(text -> parts.length == 2 && !text.isEmpty());
    Optional<String> valid = switch (parts[0]) {
      case Identity.SASL   -> id;
      case Identity.X509   -> id.flatMap(SuperUsers::subjectOf);
      case Identity.IP     -> id.filter(range -> AddressRange.parse(range).isPresent());
      case Identity.DIGEST -> id.filter(DIGEST.asMatchPredicate());
      default              -> Optional.empty();
    };
    return valid.map(text -> new Identity(parts[0], text));
  }

  /** Spells the subject as a connection's identity does. */
  private static Optional<String> subjectOf(String text) {
    try {
      return Optional.of(new X500Principal(text).getName());
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
