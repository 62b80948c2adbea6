package io.flotilla.zookeeper.wire;

/** What a client has proved about itself, or whom an entry of an ACL is for. ZooKeeper calls it {@code Id}. */
public record Identity(String scheme, String id) {
  public static final String WORLD = "world";
  /** In a new ACL, this scheme stands for the caller's identities. */
  public static final String AUTH = "auth";
  public static final String IP = "ip";
  public static final String DIGEST = "digest";
  /** The same login as a caller's digest, hashed with another algorithm. It matches ACL entries of the scheme digest. */
  public static final String DIGEST_ALIAS = "digest-alias";
  public static final String SASL = "sasl";
  public static final String X509 = "x509";

  public static final Identity ANYONE = new Identity(WORLD, "anyone");

  /** The size on the wire. */
  public int sizeBytes() {
    return Jute.sizeOf(scheme) + Jute.sizeOf(id);
  }

  /** The id without the hash of a password. */
  public String user() {
    int colon = id.indexOf(':');
    return scheme.equals(DIGEST) && colon >= 0 ? id.substring(0, colon) : id;
  }
}
