package io.flotilla.client.internal;

import java.util.LinkedHashMap;
import java.util.Map;

/** The parameters of a query. Immutable. */
public final class Parameters {
  public static final Parameters NONE = new Parameters(Map.of());

  private final Map<String, Object> values;

  private Parameters(Map<String, Object> values) {
    this.values = values;
  }

  /** Replaces an earlier value with this name. */
  public Parameters with(String name, Object value) {
    Map<String, Object> more = new LinkedHashMap<>(values);
    more.put(name, value);
    return new Parameters(more);
  }

  public Message addTo(Message message) {
    Message result = message;
    for (Map.Entry<String, Object> parameter : values.entrySet()) {
      result = result.withParameter(parameter.getKey(), parameter.getValue());
    }
    return result;
  }
}
