package io.flotilla.zookeeper.tree;

import io.flotilla.zookeeper.wire.ErrorCode;

/** The first failed check of a request. It becomes the request's answer, and never leaves this package. */
final class Refusal extends Exception {
  private final ErrorCode code;

  Refusal(ErrorCode code) {
    super(null, null, false, false);
    this.code = code;
  }

  static void unless(boolean holds, ErrorCode code) throws Refusal {
    if (!holds) {
      throw new Refusal(code);
    }
  }

  ErrorCode code() {
    return code;
  }
}
