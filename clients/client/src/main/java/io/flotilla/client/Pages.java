package io.flotilla.client;

import io.flotilla.client.internal.Request;
import io.flotilla.client.internal.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Reads all pages of a scan, one after another. */
final class Pages {
  private Pages() {}

  static CompletableFuture<List<Page>> readAll(Transport transport, Scan scan) {
    return readAll(transport, scan.withLimit(Scan.MAX_LIMIT).request(), page -> page.next().map(Scan::request));
  }

  /** {@code next} returns the request for the page after the given one, unless that is the last. */
  static <P> CompletableFuture<List<P>> readAll(Transport transport, Request<P> first, Function<P, Optional<Request<P>>> next) {
    CompletableFuture<List<P>> result = new CompletableFuture<>();
    read(transport, first, next, new ArrayList<>(), result);
    return result;
  }

  private static <P> void read(Transport transport, Request<P> request, Function<P, Optional<Request<P>>> next, List<P> pages,
      CompletableFuture<List<P>> result) {
    Futures.continueWith(transport.send(request), result, page -> {
      pages.add(page);
      next.apply(page).ifPresentOrElse(more -> read(transport, more, next, pages, result), () -> result.complete(pages));
    });
  }
}
