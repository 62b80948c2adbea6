package io.flotilla.client;

import io.flotilla.client.internal.Message;
import io.flotilla.client.internal.Request;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Asks for a page of keys, in the order of their UTF-8 bytes. Immutable: each option returns a new scan.
 *
 * <pre>{@code
 * Page page = store.scan(Scan.prefix("orders/").withLimit(50));
 * Optional<Page> second = page.next().map(store::scan);
 * }</pre>
 */
public final class Scan {
  static final int MAX_LIMIT = 10_000;

  private final Map<String, Object> parameters;

  private Scan(Map<String, Object> parameters) {
    this.parameters = parameters;
  }

  /** The keys that begin with the prefix. The empty prefix means all keys. */
  public static Scan prefix(String prefix) {
    return new Scan(Map.of("prefix", Keys.checkedPrefix(prefix)));
  }

  /** Only the keys from this one on. */
  public Scan from(String start) {
    return with("start", Keys.checked(start));
  }

  /** Only the keys before this one. */
  public Scan before(String end) {
    return with("end", Keys.checked(end));
  }

  /** The same keys, from the last one down. {@link #from} still names the lowest key. */
  public Scan reversed() {
    return with("reverse", true);
  }

  /** A page has at most so many keys, from 1 to 10,000. The default is 100. */
  public Scan withLimit(int limit) {
    return with("limit", limit);
  }

  /** Which writes each page sees. */
  public Scan withConsistency(Consistency consistency) {
    return with("consistency", consistency.parameter());
  }

  /** Continues at the {@link Page#cursor} of an earlier page of the same scan. */
  public Scan at(String cursor) {
    return with("cursor", cursor);
  }

  /** Each page stays within one shard, and says which range it covers. */
  Scan checkable() {
    return with("checkable", true);
  }

  boolean isCheckable() {
    return parameters.containsKey("checkable");
  }

  private Scan with(String name, Object value) {
    Map<String, Object> more = new LinkedHashMap<>(parameters);
    more.put(name, value);
    return new Scan(more);
  }

  Request<Page> request() {
    Message message = Message.of("GET", "/v1/kv");
    for (Map.Entry<String, Object> parameter : parameters.entrySet()) {
      message = message.withParameter(parameter.getKey(), parameter.getValue());
    }
    return Request.read("scan", "scan '" + parameters.get("prefix") + "'", message, answer -> new Page(this, answer.body()));
  }
}
