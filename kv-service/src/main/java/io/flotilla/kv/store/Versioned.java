package io.flotilla.kv.store;

/**
 * The record of one key.
 *
 * @param value must not be changed
 * @param version starts at 1 when the key is created, and grows by 1 with each change
 * @param revision the group's revision at the last change
 */
public record Versioned(byte[] value, long version, long revision) {}
