package io.flotilla.etcd.store;

/** One step in a branch of a transaction. */
public sealed interface Operation permits Operation.Put, Operation.Delete, Operation.Read, Transaction {
  /**
   * {@code keepsValue} and {@code keepsLease} need a key that exists. If both the key and the lease are missing, etcd
   * names the key in a transaction, and the lease in a put that {@code isAlone}.
   */
  record Put(byte[] key, byte[] value, long lease, boolean keepsValue, boolean keepsLease, boolean isAlone)
      implements Operation {
    public Put(byte[] key, byte[] value, long lease) {
      this(key, value, lease, false, false, true);
    }
  }

  record Delete(KeySpan keys) implements Operation {}

  /** Only checks the revision, unless it is 0. The gateway reads the keys later, at the operation's position. */
  record Read(long revision) implements Operation {}
}
