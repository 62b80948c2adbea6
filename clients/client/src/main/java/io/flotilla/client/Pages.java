package io.flotilla.client;

import io.flotilla.client.internal.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Reads all pages of a scan, one after another. */
final class Pages {
  private Pages() {}

  static CompletableFuture<List<Page>> readAll(Transport transport, Scan scan) {
    CompletableFuture<List<Page>> result = new CompletableFuture<>();
    read(transport, scan.withLimit(Scan.MAX_LIMIT), new ArrayList<>(), result);
    return result;
  }

  private static void read(Transport transport, Scan scan, List<Page> pages, CompletableFuture<List<Page>> result) {
    Futures.continueWith(transport.send(scan.request()), result, page -> {
      pages.add(page);
      page.next().ifPresentOrElse(next -> read(transport, next, pages, result), () -> result.complete(pages));
    });
  }
}
