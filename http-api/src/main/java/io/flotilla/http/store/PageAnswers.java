package io.flotilla.http.store;

import io.flotilla.http.Call;
import io.flotilla.http.Response;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.table.Cell;
import io.flotilla.kv.table.Row;
import io.flotilla.kv.table.RowPage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/** Encodes the large pages of scans on another thread. Their replies arrive on an event loop, often many at once. */
record PageAnswers(Executor forLarge) {
  private static final int SMALL_BYTES = 64 * 1024;
  /** The fewest bytes that the JSON of an item has beside its key and its value. */
  private static final int AROUND_ITEM_BYTES = 12;

  CompletionStage<Response> ofKeys(Call call, CompletionStage<KvReply> scan, Function<KvReply, Response> encode) {
    return scan.thenCompose(reply -> answer(call, sizeOf(reply), () -> encode.apply(reply)));
  }

  CompletionStage<Response> ofRows(Call call, CompletionStage<RowPage> scan, Function<RowPage, Response> encode) {
    return scan.thenCompose(page -> answer(call, sizeOf(page), () -> encode.apply(page)));
  }

  private CompletionStage<Response> answer(Call call, long bytes, Supplier<Response> encode) {
    return bytes <= SMALL_BYTES ? CompletableFuture.completedFuture(encode.get()) : call.reads().later(bytes, encode, forLarge);
  }

  private static long sizeOf(KvReply reply) {
    long bytes = 0;
    if (reply instanceof KvReply.Scanned scanned) {
      for (KvReply.Item item : scanned.items()) {
        bytes += AROUND_ITEM_BYTES + item.key().utf8().length + item.value().length;
      }
    } else if (reply instanceof KvReply.Listed listed) {
      for (KvReply.Listing item : listed.items()) {
        bytes += AROUND_ITEM_BYTES + sizeOf(item);
      }
    }
    return bytes;
  }

  private static long sizeOf(KvReply.Listing item) {
    return switch (item) {
      case KvReply.ListedKey key -> key.key().utf8().length + (key.value().isPresent() ? key.length() : 0L);
      case KvReply.Folder(var prefix) -> prefix.length();
    };
  }

  private static long sizeOf(RowPage page) {
    long bytes = 0;
    for (Row row : page.rows()) {
      bytes += row.name().length();
      for (Cell cell : row.cells()) {
        bytes += AROUND_ITEM_BYTES + cell.column().length() + cell.value().length;
      }
    }
    return bytes;
  }
}
