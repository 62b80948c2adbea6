package io.flotilla.http.store;

import io.flotilla.http.Caller;
import io.flotilla.http.Durations;
import io.flotilla.http.JsonFields;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Lifetime;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Parses {@code ttl} and {@code lease} in queries and bodies. {@code place} names the text in error messages. */
final class Lifetimes {
  private Lifetimes() {}

  static Lifetime of(Caller caller, Key key, QueryParameters query) {
    return of(caller, key, query.string("ttl"), query.string("lease"), name -> "query parameter " + name);
  }

  static Lifetime of(Caller caller, Key key, JsonFields fields) {
    return of(caller, key, fields.optionalString("ttl"), fields.optionalString("lease"), fields::pointer);
  }

  private static Lifetime of(Caller caller, Key key, Optional<String> ttl, Optional<String> lease, UnaryOperator<String> placeOf) {
    if (lease.isEmpty()) {
      return ttl.isEmpty() ? Lifetime.PERMANENT : ttl(caller, placeOf.apply("ttl"), ttl.get());
    }
    if (ttl.isPresent()) {
      throw Problem.badRequest(placeOf.apply("ttl") + ": must not be combined with lease, because it creates a new lease").refused();
    }
    return lease.get().equals("keep") ? new Lifetime.Keep() : leased(placeOf.apply("lease"), lease.get(), key);
  }

  /** The new lease will belong to the caller. */
  static Lifetime.Ttl ttl(Caller caller, String place, String text) {
    return new Lifetime.Ttl(Durations.parse(place, text, KvLimits.MIN_TTL, KvLimits.MAX_TTL), caller.name());
  }

  static LeaseId id(String place, String text) {
    return LeaseId.parse(text).orElseThrow(() -> Problem.badRequest("%s: must be the id of a lease, not '%s'".formatted(place, text)).refused());
  }

  /** A lease that can bind the key. */
  static Lifetime.Leased leased(String place, String text, Key key) {
    LeaseId lease = id(place, text);
    try {
      lease.checkUnit(key);
    } catch (IllegalArgumentException outside) {
      throw Problem.badRequest(place + ": " + outside.getMessage()).refused();
    }
    return new Lifetime.Leased(lease);
  }
}
