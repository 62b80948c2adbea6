package io.flotilla.client;

import io.flotilla.client.internal.JsonObject;
import java.util.List;
import java.util.Optional;

/** A page of a {@link Scan}. It may be short or empty although more keys follow. Immutable. */
public final class Page {
  /** What a page of a checkable scan has seen: the keys from {@code start} on, at this revision of their group. */
  record Coverage(String start, long revision, Check unchanged) {}

  private final Scan scan;
  private final List<Entry> entries;
  private final Optional<String> cursor;
  private final Optional<Coverage> coverage;

  Page(Scan scan, JsonObject json) {
    this.scan = scan;
    this.entries = json.objects("items").stream().map(item -> Entry.of(item.string("key"), item)).toList();
    this.cursor = json.optionalString("cursor");
    this.coverage = scan.isCheckable() ? Optional.of(coverageOf(json.object("check"))) : Optional.empty();
  }

  private static Coverage coverageOf(JsonObject check) {
    return new Coverage(check.string("start"), check.number("revision"), Check.range(check));
  }

  /** The keys of this page with their values, in order. */
  public List<Entry> entries() {
    return entries;
  }

  /** The scan for the next page, unless this is the last one. */
  public Optional<Scan> next() {
    return cursor.map(scan::at);
  }

  /** Where the next page begins, as URL-safe text for {@link Scan#at}. It never expires. */
  public Optional<String> cursor() {
    return cursor;
  }

  Coverage coverage() {
    return coverage.orElseThrow();
  }
}
