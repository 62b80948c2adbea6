package io.flotilla.zookeeper.tree;

import io.flotilla.zookeeper.wire.Acl;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keeps each ACL once. An application gives all its znodes the same one, which would take more memory than most of them. */
final class SharedAcls {
  private static final int BYTES_PER_ACL = 80;
  private static final int BYTES_PER_ENTRY = 144;

  private static final class Shared {
    final List<Acl> acl;
    long znodes;

    Shared(List<Acl> acl) {
      this.acl = acl;
    }
  }

  private final Map<List<Acl>, Shared> all = new HashMap<>();
  private final DigestForms digestForms = new DigestForms();
  private long sizeBytes;

  /** Returns the copy that the znode must keep. */
  List<Acl> acquire(List<Acl> acl) {
    if (acl.equals(Acl.OPEN)) {
      return Acl.OPEN;
    }
    Shared shared = all.computeIfAbsent(acl, Shared::new);
    if (shared.znodes++ == 0) {
      sizeBytes += sizeOf(acl);
      digestForms.count(acl, 1);
    }
    return shared.acl;
  }

  void release(List<Acl> acl) {
    if (!acl.equals(Acl.OPEN) && --all.get(acl).znodes == 0) {
      all.remove(acl);
      sizeBytes -= sizeOf(acl);
      digestForms.count(acl, -1);
    }
  }

  DigestForms digestForms() {
    return digestForms;
  }

  long sizeBytes() {
    return sizeBytes;
  }

  static long sizeOf(List<Acl> acl) {
    return acl.equals(Acl.OPEN) ? 0 : BYTES_PER_ACL + Acl.sizeBytes(acl) + (long) BYTES_PER_ENTRY * acl.size();
  }
}
