package io.flotilla.http;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Finds the key in the target of a request for data, such as {@code bucket/object} or a scan's prefix. It reads only the
 * parameters that are listed here, because others may be values or secrets.
 */
final class TargetKeys {
  private static final List<String> CONTAINERS = List.of("table", "bucket");
  private static final List<String> IN_PATH = List.of("key", "name", "row");
  private static final List<String> IN_QUERY = List.of("&key=", "&prefix=", "&lock=", "&start=");

  private TargetKeys() {}

  /** Empty if the target has no key, or a malformed one. */
  static String of(Call call) {
    RequiredPermission required = call.route().required();
    if (required != RequiredPermission.READ && required != RequiredPermission.WRITE) {
      return "";
    }
    try {
      String container = inPath(call, CONTAINERS);
      String named = inPath(call, IN_PATH);
      String key = named.isEmpty() ? inQuery("&" + call.target().query() + "&") : named;
      return container.isEmpty() ? key : container + "/" + key;
    } catch (RefusedException _) {
      return "";
    }
  }

  private static String inPath(Call call, List<String> parameters) {
    for (String parameter : call.route().template().parameters()) {
      if (parameters.contains(parameter)) {
        String raw = call.route().template().valueIn(call.target().segments(), parameter);
        return isPlain(raw) ? raw : call.text(parameter);
      }
    }
    return "";
  }

  /** The query must begin and end with an ampersand. */
  private static String inQuery(String query) {
    for (String name : IN_QUERY) {
      int at = query.indexOf(name);
      String raw = at < 0 ? "" : query.substring(at + name.length(), query.indexOf('&', at + 1));
      if (!raw.isEmpty()) {
        return isPlain(raw) ? raw : new String(QueryParameters.decode(name, raw), StandardCharsets.UTF_8);
      }
    }
    return "";
  }

  /** Whether decoding would change nothing. */
  private static boolean isPlain(String raw) {
    for (int i = 0; i < raw.length(); i++) {
      char next = raw.charAt(i);
      if (next == '%' || next == '+' || next > '~') {
        return false;
      }
    }
    return true;
  }
}
