package io.flotilla.files.namespace;

import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The latest success of each client's session. The sessions around the namespace would not do for clients, because they also keep
 * refusals. A client whose chunk was sealed must be able to send its record again with the same stamp.
 */
final class Receipts {
  private static final int RECEIPT_BYTES = 80;

  /** {@code request} is a hash of what the client has asked for. */
  record Receipt(long sequence, UUID request, byte[] reply, long endMillis) {}

  final Rows<Receipt> rows = new Rows<>(receipt -> RECEIPT_BYTES + receipt.reply.length, Receipt::endMillis);

  NamespaceReply once(NamespaceCommand.Repeatable command, Moment now, Supplier<NamespaceReply> apply) {
    return command.stamp().map(stamp -> once(stamp, requestOf(command), now, apply)).orElseGet(apply);
  }

  private NamespaceReply once(Stamp stamp, UUID request, Moment now, Supplier<NamespaceReply> apply) {
    byte[] key = KeyBytes.of(stamp.session().toString());
    Optional<Receipt> latest = rows.get(key).filter(receipt -> receipt.sequence >= stamp.sequence());
    if (latest.isPresent()) {
      return repeated(latest.get(), stamp, request);
    }
    NamespaceReply reply = apply.get();
    rows.put(key, new Receipt(stamp.sequence(), request, NamespaceReply.CODEC.encode(reply), now.timeMillis() + stamp.lifetime().toMillis()));
    return reply;
  }

  private static NamespaceReply repeated(Receipt latest, Stamp stamp, UUID request) {
    if (latest.sequence > stamp.sequence()) {
      throw Refusal.STALE_STAMP.because("the session has reached number %s, and no longer knows the outcome of number %s",
          latest.sequence, stamp.sequence());
    }
    if (!latest.request.equals(request)) {
      throw Refusal.REUSED_STAMP.because("the session or token was already used for another request with this number");
    }
    return NamespaceReply.CODEC.decodeTrusted(latest.reply);
  }

  /** Leaves out what differs between two attempts, such as the pieces. */
  private static UUID requestOf(NamespaceCommand.Repeatable command) {
    Stream<Object> parts = switch (command) {
      case NamespaceCommand.Append append -> Stream.of("append", append.name(), append.content().etag());
      case NamespaceCommand.Rename rename -> Stream.of("rename", rename.source(), rename.target());
      case NamespaceCommand.BeginSnapshot snapshot -> Stream.of("snapshot", snapshot.source(), snapshot.target());
    };
    return UUID.nameUUIDFromBytes(KeyBytes.of(parts.map(Object::toString).collect(Collectors.joining("\0"))));
  }

  void expire(Moment now) {
    rows.due(now.timeMillis()).forEach(row -> rows.remove(row.key()));
  }
}
