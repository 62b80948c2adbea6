package io.flotilla.files.chunk;

import java.io.IOException;

/** A member of a chain has failed, or its predecessor cannot reach it. */
public final class MemberFailure extends Exception {
  private final String node;

  MemberFailure(String node, String reason) {
    super(reason, null, false, false);
    this.node = node;
  }

  MemberFailure(String node, IOException cause) {
    this(node, cause.toString());
  }

  public String node() {
    return node;
  }
}
