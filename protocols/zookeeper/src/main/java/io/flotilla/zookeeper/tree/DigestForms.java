package io.flotilla.zookeeper.tree;

import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.Identity;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The users whose digests in the tree's ACLs are not of SHA-1. Only these users' requests need aliases, so the tree asks for them.
 * It asks only from level 8 on. So no replica of an older release, which would ignore an alias, ever gets one.
 */
final class DigestForms {
  /** Of hashes with 128, 224, 256, 384 and 512 bits. */
  private static final List<Integer> HASH_LENGTHS = List.of(24, 40, 44, 64, 88);

  private final Map<DigestForm, Integer> counts = new HashMap<>();

  /** {@code change} is 1 for a new ACL, and -1 for one that no znode has any more. */
  void count(List<Acl> acl, int change) {
    for (Acl entry : acl) {
      DigestForm form = DigestForm.of(entry.identity());
      if (entry.identity().scheme().equals(Identity.DIGEST) && HASH_LENGTHS.contains(form.hashLength())) {
        counts.merge(form, change, Integer::sum);
        counts.remove(form, 0);
      }
    }
  }

  /** The forms that the ACLs have for the caller's users, and for which it has sent neither an alias nor a placeholder. */
  List<DigestForm> missingIn(Caller caller, int level) {
    if (counts.isEmpty() || level < DigestForm.LEVEL) {
      return List.of();
    }
    Set<DigestForm> missing = new LinkedHashSet<>();
    for (Identity own : caller.identities()) {
      if (own.scheme().equals(Identity.DIGEST)) {
        addFormsOf(own.user(), missing);
      }
    }
    for (Identity own : caller.identities()) {
      if (own.scheme().equals(Identity.DIGEST_ALIAS)) {
        missing.remove(DigestForm.of(own));
      }
    }
    missing.removeIf(form -> caller.identities().contains(form.placeholder()));
    return List.copyOf(missing);
  }

  private void addFormsOf(String user, Set<DigestForm> forms) {
    for (int length : HASH_LENGTHS) {
      DigestForm form = new DigestForm(user, length);
      if (counts.containsKey(form)) {
        forms.add(form);
      }
    }
  }
}
