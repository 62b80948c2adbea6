package io.flotilla.node.link;

import java.nio.ByteBuffer;

/**
 * What a link carries. A frame has its length in four bytes, its sender's silence in four, its kind in one, and then its
 * fields. A text has its length in two bytes, followed by UTF-8.
 */
sealed interface Frame {
  /** Enough for a {@link Hello}, and for the receiver of a {@link Message}. */
  int MAX_HEADER_BYTES = 1024;

  /**
   * A frame as it was read.
   *
   * @param silenceMillis for how long its sender had received nothing. So each frame also confirms the other direction
   */
  record Received(Frame frame, int silenceMillis) {}

  /** The first frame in each direction. The addresses are those of the two actor systems. */
  record Hello(long clusterId, String from, String to) implements Frame {}

  /**
   * A message for an actor.
   *
   * @param receiver its path without an address, such as {@code /user/pulses}
   * @param content Kryo's bytes
   */
  record Message(String receiver, ByteBuffer content) implements Frame {}

  /** Asks for a {@link Pong}. */
  record Ping() implements Frame {}

  /** Shows that its sender reads the link. */
  record Pong() implements Frame {}
}
