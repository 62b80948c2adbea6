package io.flotilla.s3.transport;

/** Learns when a connection's thread waits for its client. */
public interface ClientWaits {
  ClientWaits IGNORED = new ClientWaits() {
    @Override
    public void onWait() {}

    @Override
    public void onMoved(long bytes) {}
  };

  void onWait();

  /** The wait has ended, because the client has sent or read so many bytes. */
  void onMoved(long bytes);
}
