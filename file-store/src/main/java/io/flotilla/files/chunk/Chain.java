package io.flotilla.files.chunk;

import io.flotilla.files.namespace.Piece;

/** A member of an open chunk, with all members after it. One thread uses it. After a failure it can only be closed. */
public interface Chain extends AutoCloseable {

  /** What follows the last member. */
  Chain END = new Chain() {
    @Override
    public void write(Piece group, byte[] blocks) {}

    @Override
    public Confirmation sync() {
      return () -> {};
    }

    @Override
    public void close() {}
  };

  /** A sync in progress. */
  interface Confirmation {
    /** Returns once all members have synced all earlier writes. */
    void await() throws MemberFailure;
  }

  /** The caller may use the buffer again at once. */
  void write(Piece group, byte[] blocks) throws MemberFailure;

  /** Lets the members sync at the same time. */
  Confirmation sync() throws MemberFailure;

  @Override
  void close();
}
