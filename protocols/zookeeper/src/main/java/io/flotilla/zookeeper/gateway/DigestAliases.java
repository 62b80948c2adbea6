package io.flotilla.zookeeper.gateway;

import io.flotilla.zookeeper.tree.DigestForm;
import io.flotilla.zookeeper.wire.Identity;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A connection's digests, hashed with each other algorithm that ZooKeeper's {@code digestAlg} may have named. */
final class DigestAliases {
  /** About eight logins. Later ones, and longer ones, match only with SHA-1. */
  private static final int MAX_BYTES = 8 * 1024;
  static final int MAX_LOGIN_BYTES = 1024;

  private static final List<String> ALGORITHMS =
      List.of("MD5", "SHA-224", "SHA-512/224", "SHA3-224", "SHA-256", "SHA-512/256", "SHA3-256", "SHA-384", "SHA3-384", "SHA-512", "SHA3-512");

  private List<Identity> all = List.of();
  private Set<DigestForm> needed = Set.of();

  static String idOf(String algorithm, String user, byte[] login) {
    return user + ":" + Base64.getEncoder().encodeToString(Credentials.hash(algorithm, login));
  }

  void add(String user, byte[] login) {
    if (login.length > MAX_LOGIN_BYTES) {
      return;
    }
    Stream<Identity> added = ALGORITHMS.stream().map(algorithm -> new Identity(Identity.DIGEST_ALIAS, idOf(algorithm, user, login)));
    List<Identity> more = Stream.concat(all.stream(), added).distinct().toList();
    if (more.stream().mapToLong(Identity::sizeBytes).sum() <= MAX_BYTES) {
      all = more;
    }
  }

  /** Returns false if one of the forms has no alias. */
  boolean need(List<DigestForm> forms) {
    needed = Stream.concat(needed.stream(), forms.stream()).collect(Collectors.toUnmodifiableSet());
    return all.stream().map(DigestForm::of).toList().containsAll(forms);
  }

  Stream<Identity> all() {
    return all.stream();
  }

  /** Those that the tree has asked for. A user without aliases gets one placeholder, which is smaller than its digest. */
  Stream<Identity> needed() {
    Set<DigestForm> available = all().map(DigestForm::of).collect(Collectors.toSet());
    Stream<Identity> placeholders = needed.stream().filter(form -> !available.contains(form))
        .sorted(Comparator.comparing(DigestForm::user)).map(DigestForm::placeholder).distinct();
    return Stream.concat(all().filter(alias -> needed.contains(DigestForm.of(alias))), placeholders);
  }
}
