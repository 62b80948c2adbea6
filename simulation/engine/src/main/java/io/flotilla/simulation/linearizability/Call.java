package io.flotilla.simulation.linearizability;

/** An operation on one key. */
public sealed interface Call {
  record Put(String value) implements Call {}

  record Get() implements Call {}

  record Append(String suffix) implements Call {}

  record Delete() implements Call {}

  /** A put that is applied only if the key has this version. 0: only if the key is absent. */
  record Cas(long version, String value) implements Call {}
}
