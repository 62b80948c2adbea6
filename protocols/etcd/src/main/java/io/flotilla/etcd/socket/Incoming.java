package io.flotilla.etcd.socket;

import io.netty.buffer.ByteBuf;

/** Takes the body of one request. */
interface Incoming {
  /** For a request that has been answered without its body. */
  Incoming IGNORED = new Incoming() {};

  /** The bytes are valid only during this call. */
  default void onBytes(ByteBuf bytes) {}

  default void onEnd() {}

  /** Called now and then. Ends a call whose request takes too long to arrive. */
  default void checkArrival() {}

  /** The connection has received so many bytes, for any of its streams. */
  default void onConnectionReceived(long bytes) {}

  /** The connection has sent so many bytes, and this response has only had to share it with others. */
  default void onConnectionSent(long bytes) {}

  /** The last call: the response has been sent, or the client has gone. */
  default void onClosed() {}
}
