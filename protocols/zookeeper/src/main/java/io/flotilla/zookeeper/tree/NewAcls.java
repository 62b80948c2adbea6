package io.flotilla.zookeeper.tree;

import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Identity;
import io.flotilla.zookeeper.wire.Jute;
import io.flotilla.zookeeper.wire.RequestParser;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;

/** Checks the ACLs of one request, and replaces the scheme {@code auth} in them. */
final class NewAcls {
  /** For a path with its ACL, because a change has both and must fit into a message. Below level 7, it also limits a request. */
  static final int MAX_BYTES = 1 << 20;
  /** Each {@code auth} can grow to all identities of the caller. So a request's paths and ACLs may fill only so many frames. */
  private static final int MAX_FRAMES = 4;

  /** Each change of a znode carries its ACL to all gateways. */
  private static final int MAX_BYTES_OF_ONE = 16 * 1024;

  private static final Pattern DIGEST = Pattern.compile("[^:]*+:[^:]++:*+");
  /** A Kerberos name has at most one slash, before its realm. Any name without a realm is accepted. */
  private static final Pattern SASL = Pattern.compile("[^@]*+|[^/@]*+(/[^/@]*+)?@[^/@]*+");

  private final Caller caller;
  private final long maxRequestBytes;
  private long usedBytes;

  NewAcls(Run run, int level) {
    caller = run.caller();
    long framesBytes = level < RequestParser.LEVEL_OF_LARGE_MULTIS ? 0 : (long) MAX_FRAMES * run.maxAnswerBytes();
    maxRequestBytes = Math.max(MAX_BYTES, framesBytes);
  }

  List<Acl> resolve(String path, List<Acl> sent) throws Refusal {
    Refusal.unless(!sent.isEmpty(), ErrorCode.INVALID_ACL);
    int pathBytes = Jute.sizeOf(path);
    long limitBytes = Math.min(maxRequestBytes, usedBytes + Math.min(MAX_BYTES, pathBytes + MAX_BYTES_OF_ONE));
    usedBytes += pathBytes;
    List<Acl> resolved = new ArrayList<>();
    for (Acl entry : sent.size() == 1 ? sent : new LinkedHashSet<>(sent)) {
      List<Acl> entries = resolve(entry);
      usedBytes += Acl.sizeBytes(entries);
      Refusal.unless(!entries.isEmpty() && usedBytes <= limitBytes, ErrorCode.INVALID_ACL);
      resolved.addAll(entries);
    }
    return resolved;
  }

  /** Empty if the entry is invalid. */
  private List<Acl> resolve(Acl entry) {
    if (entry.identity().scheme().equals(Identity.AUTH)) {
      return caller.withoutAliases()
          .filter(own -> !own.scheme().equals(Identity.IP)).map(own -> new Acl(entry.permissions(), own)).toList();
    }
    return isValid(entry.identity()) ? List.of(entry) : List.of();
  }

  private static boolean isValid(Identity identity) {
    return switch (identity.scheme()) {
      case Identity.WORLD  -> identity.equals(Identity.ANYONE);
      case Identity.IP     -> AddressRange.parse(identity.id()).isPresent();
      case Identity.DIGEST -> DIGEST.matcher(identity.id()).matches();
      case Identity.SASL   -> SASL.matcher(identity.id()).matches();
      case Identity.X509   -> isDistinguishedName(identity.id());
      default              -> false;
    };
  }

  private static boolean isDistinguishedName(String id) {
    try {
      var _ = new X500Principal(id);
      return true;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }
}
