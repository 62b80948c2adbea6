package io.flotilla.bench;

/** What a write does: it replaces a value, or adds 1 to a counter. */
enum WriteKind {
  put, add
}
