package io.flotilla.kv.register;

import io.flotilla.cluster.register.RegisterClient;
import io.flotilla.cluster.register.RegisterReply;
import io.flotilla.cluster.register.RegisterRequest;
import io.flotilla.kv.KvClient;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/**
 * Small values without a leader. The client asks their nodes itself, so it does not pause when any one of three nodes
 * fails. All operations except {@link #list} are linearizable, and each takes effect at most once. Thread-safe.
 *
 * <p>Besides the replies that a method names, any call can get {@code Invalid} or {@code NotApplied}, and any write
 * {@code OutcomeUnknown}. Results complete within {@code flotilla.kv.request-timeout}.
 * They complete exceptionally only on bugs, or after the client is closed.
 */
public final class Registers {
  /** In UTF-8. A name must not be empty. */
  public static final int MAX_NAME_BYTES = RegisterRequest.MAX_NAME_BYTES;
  public static final int MAX_VALUE_BYTES = RegisterRequest.MAX_VALUE_BYTES;

  private final RegisterClient proposer;

  private Registers(RegisterClient proposer) {
    this.proposer = proposer;
  }

  /**
   * Sends nothing. The result needs no closing, and ends with the client.
   *
   * @throws IllegalArgumentException unless the client is from {@code KvClients.connect} or from an embedded node
   */
  public static Registers of(KvClient client) {
    return new Registers(client.registerProposer().orElseThrow(() -> new IllegalArgumentException(
        "registers need a client from KvClients.connect or from an embedded node")));
  }

  /** Replies {@code Found} or {@code NotFound}. */
  public CompletionStage<RegisterReply> get(String name) {
    return proposer.execute(new RegisterRequest.Get(name));
  }

  /** Replies {@code Written} or {@code TooLarge}. */
  public CompletionStage<RegisterReply> put(String name, byte[] value) {
    return proposer.execute(new RegisterRequest.Put(name, value, OptionalLong.empty()));
  }

  /** Like {@link #put}, but replies {@code VersionMismatch} unless the register has this version. 0 means absent. */
  public CompletionStage<RegisterReply> putIfVersion(String name, byte[] value, long version) {
    return proposer.execute(new RegisterRequest.Put(name, value, OptionalLong.of(version)));
  }

  /** Replies {@code Deleted}. */
  public CompletionStage<RegisterReply> delete(String name) {
    return proposer.execute(new RegisterRequest.Delete(name, OptionalLong.empty()));
  }

  /** Like {@link #delete}, but replies {@code VersionMismatch} unless the register has this version. */
  public CompletionStage<RegisterReply> deleteIfVersion(String name, long version) {
    return proposer.execute(new RegisterRequest.Delete(name, OptionalLong.of(version)));
  }

  /** Replies {@code Listed}. */
  public CompletionStage<RegisterReply> list() {
    return proposer.list();
  }
}
