package io.flotilla.client;

import static io.flotilla.client.Futures.await;
import static io.flotilla.client.Futures.awaitWrite;

import java.util.List;
import java.util.Optional;

/**
 * Small values without a leader, which need no election when a node fails. A name has 1 to 256 bytes of UTF-8. Thread-safe.
 *
 * <pre>{@code
 * Registers registers = store.registers();
 * long version = registers.putIfVersion("active-site", "east", 0);
 * Optional<Register> site = registers.get("active-site");
 * }</pre>
 *
 * <p>Calls block, and {@link AsyncFlotilla#registers} has the same calls with futures. The cluster cannot recognise a repeated write
 * of a register. So once a write may have been applied, the client does not repeat it. It waits for that node's answer, and throws an
 * {@link OutcomeUnknownException} if none comes. Then read the register, or repeat the write with the same version.
 */
public final class Registers {
  private final AsyncRegisters async;

  Registers(AsyncRegisters async) {
    this.async = async;
  }

  /** Reads a register. Empty if it does not exist. */
  public Optional<Register> get(String name) {
    return await(async.get(name));
  }

  /** Sets the value, which has at most 1 KiB, and returns the new version. */
  public long put(String name, byte[] value) {
    return awaitWrite(async.put(name, value));
  }

  /** Like {@link #put(String, byte[])}, with this text in UTF-8. */
  public long put(String name, String text) {
    return awaitWrite(async.put(name, text));
  }

  /**
   * Sets the value if the register has this version, and returns the new one. The version 0 means absent.
   *
   * @throws ConditionFailedException with the current version, if that is another one
   */
  public long putIfVersion(String name, byte[] value, long version) {
    return awaitWrite(async.putIfVersion(name, value, version));
  }

  /** Like {@link #putIfVersion(String, byte[], long)}, with this text in UTF-8. */
  public long putIfVersion(String name, String text, long version) {
    return awaitWrite(async.putIfVersion(name, text, version));
  }

  /** Deletes a register, and returns whether it existed. */
  public boolean delete(String name) {
    return awaitWrite(async.delete(name));
  }

  /**
   * Deletes a register if it has this version, and returns whether it existed.
   *
   * @throws ConditionFailedException with the current version, if that is another one
   */
  public boolean deleteIfVersion(String name, long version) {
    return awaitWrite(async.deleteIfVersion(name, version));
  }

  /** The names that the token may read, in order. Unlike the other calls, this one is not linearizable. */
  public List<String> list() {
    return await(async.list());
  }
}
