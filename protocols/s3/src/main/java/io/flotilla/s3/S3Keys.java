package io.flotilla.s3;

import io.flotilla.cluster.access.Permissions;
import java.io.IOException;
import java.util.Optional;

/** The keys that may sign requests. The port calls it on many virtual threads at once. */
public interface S3Keys {
  /** The secret of a key, and the name that the key belongs to. */
  record Key(String secret, String name, Permissions permissions) {
    /** Leaves out the secret, so that no log can show it. */
    @Override
    public String toString() {
      return "key of " + name;
    }
  }

  /**
   * A request that got 403.
   *
   * @param address the client's IP address
   * @param name empty unless the signature was right
   * @param accessKeyId empty unless the signature was right, because a user may put the secret where the id belongs
   * @param call such as {@code PutObject}
   * @param resource such as {@code s3://logs/a.txt}. It is the client's text, and may have any character
   * @param code such as {@code AccessDenied}
   */
  record Refusal(String address, String name, String accessKeyId, String call, String resource, String code) {}

  /**
   * Looks up a key, once for each request. May block.
   *
   * @return empty if the key is unknown, revoked or expired
   * @throws IOException if the list of keys is unavailable. The client gets 503
   */
  Optional<Key> find(String accessKeyId) throws IOException;

  /** For the audit log. */
  void onRefused(Refusal refusal);
}
