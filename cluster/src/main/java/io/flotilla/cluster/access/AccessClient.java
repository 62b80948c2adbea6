package io.flotilla.cluster.access;

import io.flotilla.cluster.Background;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.SectionClient;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Reads and changes the access list, and keeps a copy of it. Without the copy, an outage of {@code meta} would lock out all clients. Thread-safe. */
public final class AccessClient {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  /** The list travels in one message. This is enough for some thousand tokens. */
  private static final int MAX_BYTES = 512 * 1024;

  private final SectionClient section;
  private volatile Optional<AccessList> copy = Optional.empty();

  public AccessClient(GroupClient groups) {
    this.section = new SectionClient(groups, MetaSection.ACCESS, LIMIT);
  }

  /** The latest list that this node has seen. */
  public Optional<AccessList> copy() {
    return copy;
  }

  synchronized void dropCopy() {
    copy = Optional.empty();
  }

  /** Keeps the copy up to date until the actor system stops. */
  public void follow(ClientTime time) {
    follow(time, () -> { });
  }

  /** The same. {@code afterRead} runs after each change, and also every few seconds. */
  void follow(ClientTime time, Runnable afterRead) {
    CompletionStage<Optional<AccessList>> read = readNewerThan(copy.map(AccessList::number).orElse(-1L));
    Background.watch("The copying of the access list", read);
    read.handle((news, failure) -> failure == null && news.isPresent() ? Duration.ZERO : ClientTime.RETRY_PAUSE)
        .thenCompose(time::after).thenRun(() -> {
          afterRead.run();
          follow(time, afterRead);
        });
  }

  /** Empty if {@code meta} does not answer. */
  public CompletionStage<Optional<AccessList>> read() {
    return readNewerThan(-1);
  }

  private CompletionStage<Optional<AccessList>> readNewerThan(long number) {
    GroupRequest.Kind kind = number < 0 ? GroupRequest.Kind.LONG_QUERY : GroupRequest.Kind.BACKGROUND_QUERY;
    return send(kind, ByteBuffer.allocate(Long.BYTES).putLong(number).array());
  }

  /** Applies a change to the list that was read. If another change came first, applies it to the newer list. */
  public CompletionStage<AdminReply> change(AccessList read, UnaryOperator<AccessList> change) {
    return propose(change.apply(read), stored -> change(stored, change));
  }

  /**
   * Applies a change only to the list with the number {@code asOf}, which the administrator has seen. Otherwise a late copy could remove a
   * name that was added again. For a later list, it succeeds only if that has the change already.
   */
  public CompletionStage<AdminReply> changeAsOf(long asOf, AccessList read, UnaryOperator<AccessList> change) {
    if (asOf > read.number()) {
      return new AdminReply.Invalid("the request is as of number %d, but the user list has only reached %d".formatted(asOf, read.number())).now();
    }
    AccessList next = change.apply(read);
    if (read.number() == asOf) {
      return propose(next, stored -> changeAsOf(asOf, stored, change));
    }
    boolean hasChange = next.names().equals(read.names()) && next.tokens().equals(read.tokens());
    return hasChange ? new AdminReply.Done().now()
        : new AdminReply.Conflict("the users have %s; check them before you try again".formatted(RegistryCommand.AsOf.OUTDATED)).now();
  }

  /** Stores the successor of a list. If another list is in force afterwards, continues with that one. */
  CompletionStage<AdminReply> propose(AccessList next, Function<AccessList, CompletionStage<AdminReply>> otherwise) {
    byte[] command = AccessList.CODEC.encode(next);
    if (command.length > MAX_BYTES) {
      return new AdminReply.Conflict("users and tokens must fit into %d bytes; remove unused ones first".formatted(MAX_BYTES)).now();
    }
    // A full group must accept revocations.
    return send(GroupRequest.Kind.RECLAIMING_COMMAND, command).thenCompose(stored -> stored.isEmpty() ? AdminReply.of(Optional.empty()).now()
        : stored.get().equals(next) ? new AdminReply.Done().now() : otherwise.apply(stored.get()));
  }

  private CompletionStage<Optional<AccessList>> send(GroupRequest.Kind kind, byte[] payload) {
    return section.send(kind, payload, AccessList.CODEC::decodeTrusted).thenApply(reply -> reply.flatMap(this::keep));
  }

  private synchronized Optional<AccessList> keep(AccessList list) {
    if (copy.isEmpty() || copy.get().number() < list.number()) {
      copy = Optional.of(list);
    }
    return Optional.of(list);
  }
}
