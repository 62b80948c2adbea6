package io.flotilla.bench;

/** What a load reads and writes. The requests for keys and for registers differ only in their path. */
enum Namespace {
  KEYS("/v1/kv/"), REGISTERS("/v1/registers/");

  private final String path;

  Namespace(String path) {
    this.path = path;
  }

  /** The path of a request, up to the name. */
  String path() {
    return path;
  }
}
