package io.flotilla.kv.store;

/**
 * The record of one key.
 *
 * @param value must not be changed
 * @param version starts at 1 when the key is created, and grows by 1 with each change
 * @param revision the group's revision at the last change
 * @param lease the number of the lease with which the key ends; 0 if it is permanent
 */
public record Versioned(byte[] value, long version, long revision, long lease) {
  /** Stands for a key that does not exist. */
  static final Versioned ABSENT = new Versioned(new byte[0], 0, 0, 0);
}
