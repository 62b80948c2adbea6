package io.flotilla.cluster.access;

import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds the user of a credential, for the REST API and etcd's port. Thread-safe. */
public final class Users {
  /** The id of each node's local token, and the user name that goes with it in a login at etcd's port. */
  public static final String LOCAL = "local";

  /** No stored name has parentheses. */
  private static final String LOCAL_NAME = "(local)";

  /**
   * A caller that a port has let in.
   *
   * @param name owns leases and sessions. It is empty for a caller without a credential
   * @param tokenId empty unless the caller has sent a token
   */
  public record Identity(String name, String tokenId, Permissions permissions) {
    public boolean isAnonymous() {
      return name.isEmpty() && tokenId.isEmpty();
    }
  }

  private final Optional<Identity> anonymous;
  private final Identity local;
  private final String localHash;
  private final Supplier<Optional<AccessList>> copy;
  private final InstantSource wallClock;
  private volatile boolean hasSeenList;

  /** {@code localHash} is that of the node's local token. {@code copy} is asked only for other credentials. */
  public Users(AccessMode mode, String localHash, Supplier<Optional<AccessList>> copy, InstantSource wallClock) {
    this.anonymous = switch (mode) {
      case CONTROLLED -> Optional.empty();
      case ORDINARY -> Optional.of(new Identity("", "", Permissions.ORDINARY));
      case INSECURE -> Optional.of(new Identity("", "", Permissions.ALL));
    };
    // Without access control, the command line has the local tokens of only some nodes. With a name of its own, it would
    // have other sessions and leases there than at the others, so a retry could be applied twice.
    this.local = new Identity(anonymous.isEmpty() ? LOCAL_NAME : "", LOCAL, Permissions.ALL);
    this.localHash = localHash;
    this.copy = copy;
    this.wallClock = wallClock;
  }

  /** A caller without a credential. Empty with access control. */
  public Optional<Identity> anonymous() {
    return anonymous;
  }

  /** Whether the node must first read the access list to judge a caller with this token, or without one. */
  public boolean lacksListFor(Optional<String> token) {
    if (hasSeenList) {
      return false;
    }
    boolean needsList = token.isPresent() ? !Secrets.hash(token.get()).equals(localHash) : anonymous.isEmpty();
    return needsList && lacksList();
  }

  public boolean lacksList() {
    if (!hasSeenList && copy.get().isPresent()) {
      hasSeenList = true;
    }
    return !hasSeenList;
  }

  /** Empty if the token is unknown, expired or revoked. */
  public Optional<Identity> ofToken(String hash) {
    if (hash.equals(localHash)) {
      return Optional.of(local);
    }
    return copy.get().flatMap(list -> Optional.ofNullable(list.tokens().get(hash))
        .filter(token -> token.isValidAt(wallClock.millis()))
        .map(token -> new Identity(token.name(), token.id(), list.names().get(token.name()))));
  }

  /** Empty if the certificate's common name is not a user. */
  public Optional<Identity> ofCertificate(String name) {
    return copy.get().map(list -> list.names().get(name)).map(permissions -> new Identity(name, "", permissions));
  }
}
