package io.flotilla.client;

import io.flotilla.client.internal.Message;
import io.flotilla.client.internal.Text;

/** What a {@link Watch} reports. Immutable. */
public final class Topic {
  private final String kind;
  private final String name;

  private Topic(String kind, String name) {
    this.kind = kind;
    this.name = name;
  }

  /** The changes of all keys that begin with the prefix. */
  public static Topic prefix(String prefix) {
    return new Topic("prefix", Keys.checkedPrefix(prefix));
  }

  /** The changes of one key. */
  public static Topic key(String key) {
    return new Topic("key", Keys.checked(key));
  }

  /** The changes of a lock's holders. */
  public static Topic lock(String name) {
    return new Topic("lock", Keys.checked(name));
  }

  Message message() {
    return Message.of("GET", "/v1/watch").withParameter(kind, name);
  }

  @Override
  public String toString() {
    return kind + " '" + Text.printable(name) + "'";
  }
}
