package io.flotilla.cluster.access;

import io.flotilla.codec.RecordCodec;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * All names and tokens. Immutable.
 *
 * @param number grows by one with each change
 * @param tokens by what a node looks up for a request. That is the hash of a bearer token, which itself is stored nowhere, or
 *     the slot of an S3 key, under which {@link S3Secrets} has its secret. A slot is the key's id, a slash and a random
 *     generation, so an id that is used again never finds its former secret. The slot of a key from before 1.5.0 is only the id
 */
public record AccessList(long number, SortedMap<String, Permissions> names, SortedMap<String, Token> tokens) {
  public static final RecordCodec<AccessList> CODEC = RecordCodec.of(AccessList.class);
  public static final AccessList EMPTY = new AccessList(0, new TreeMap<>(), new TreeMap<>());
  public static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}");

  /** {@code expiresMillis} is a time of the wall clock. */
  public record Token(String id, String name, Optional<Long> expiresMillis) {
    public boolean isValidAt(long nowMillis) {
      return expiresMillis.orElse(Long.MAX_VALUE) > nowMillis;
    }
  }

  public AccessList withName(String name, Permissions permissions) {
    AccessList next = next();
    next.names.put(name, permissions);
    return next;
  }

  public AccessList withoutName(String name) {
    AccessList next = next();
    next.names.remove(name);
    next.tokens.values().removeIf(token -> token.name.equals(name));
    return next;
  }

  /** Adds nothing if the name was removed meanwhile. Otherwise a later name of the same spelling would get the token. */
  public AccessList withToken(String hash, Token token) {
    AccessList next = next();
    if (names.containsKey(token.name)) {
      next.tokens.put(hash, token);
    }
    return next;
  }

  public AccessList withoutToken(String id) {
    AccessList next = next();
    next.tokens.values().removeIf(token -> token.id.equals(id));
    return next;
  }

  /**
   * Adds the names and tokens of a backup. An existing name keeps its permissions, because its user may be restoring.
   * If they differ, its saved tokens are left out. Otherwise they could get more permissions than they ever had.
   */
  public AccessList withMissing(AccessList saved) {
    AccessList next = new AccessList(number + 1, new TreeMap<>(saved.names), new TreeMap<>(saved.tokens));
    List<String> differing = differingFrom(saved);
    next.tokens.values().removeIf(token -> differing.contains(token.name));
    next.names.putAll(names);
    next.tokens.putAll(tokens);
    return next;
  }

  /** The names that both lists have, with different permissions. */
  public List<String> differingFrom(AccessList other) {
    return names.keySet().stream().filter(name -> other.names.containsKey(name) && !other.names.get(name).equals(names.get(name)))
        .toList();
  }

  public List<Token> tokensOf(String name) {
    return tokens.values().stream().filter(token -> token.name.equals(name)).toList();
  }

  public AccessList withS3Key(Token key) {
    return withToken(key.id, key);
  }

  public Optional<Token> s3Key(String id) {
    return s3SlotOf(id).map(slot -> tokens.get(slot));
  }

  Optional<String> s3SlotOf(String id) {
    SortedMap<String, Token> generations = tokens.subMap(id + "/", id + "0");
    String slot = generations.isEmpty() ? id : generations.firstKey();
    return tokens.containsKey(slot) && tokens.get(slot).id.equals(id) ? Optional.of(slot) : Optional.empty();
  }

  SortedSet<String> s3Slots() {
    return new TreeSet<>(tokens.keySet().stream().filter(slot -> (slot + "/").startsWith(tokens.get(slot).id + "/")).toList());
  }

  public AccessList withoutS3Keys() {
    AccessList next = next();
    next.tokens.keySet().removeAll(s3Slots());
    return next;
  }

  private AccessList next() {
    return new AccessList(number + 1, new TreeMap<>(names), new TreeMap<>(tokens));
  }
}
