package io.flotilla.kv;

/** A change of a key or of the holders of a lock, as watchers see it. */
public sealed interface Change {
  /** The key, or the name of the lock. */
  Key key();

  /** The key has a new value. After an append, it is the whole value. */
  record Put(Key key, byte[] value, long version) implements Change {}

  record Delete(Key key, Reason reason) implements Change {}

  record Acquire(Key key, LeaseId lease, long token, byte[] value) implements Change {}

  record Release(Key key, LeaseId lease, long token, Reason reason) implements Change {}

  /** Why a key was deleted or a lock released: a client asked for it, or the lease has expired or was revoked. */
  enum Reason { REQUESTED, EXPIRED, REVOKED }
}
