package io.flotilla.etcd.gateway;

import io.flotilla.etcd.wire.EtcdError;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Takes the responses of one call to its client. The methods must not block. */
public interface Sink {
  /**
   * A part of a response in Protobuf's encoding. It ends between two fields, which may be those of a nested message.
   *
   * @param offset of these bytes in the message
   * @param wireBytes in a stream, what the sink's {@link Meter} has measured for the whole message
   * @param endsCall whether the call has succeeded with this piece. Then {@link #end} does not follow
   */
  record Piece(byte[] bytes, long offset, long messageBytes, long wireBytes, boolean endsCall) {
    public boolean isFirst() {
      return offset == 0;
    }

    public boolean isLast() {
      return offset + bytes.length == messageBytes;
    }
  }

  /** Measures one response of a stream, for a sink that sends another encoding and must announce its length. */
  interface Meter {
    Meter NONE = new Meter() {
      @Override
      public void add(byte[] piece) {}

      @Override
      public long finish() {
        return 0;
      }
    };

    void add(byte[] piece);

    /** Returns the length, after the last piece. */
    long finish();
  }

  default Meter newMeter() {
    return Meter.NONE;
  }

  /** The result completes once the bytes need no more memory, because they have been sent or dropped. */
  CompletionStage<Void> write(Piece piece);

  /** The call has waited for the node's users, and its caller is one of them. */
  default void onIdentified() {}

  /** The stream continues, and a response tells the client about this error. */
  default void onWatcherRefused(EtcdError error) {}

  /** Ends the call. After an error, the sink drops what the client has not taken. */
  void end(Optional<EtcdError> error);
}
