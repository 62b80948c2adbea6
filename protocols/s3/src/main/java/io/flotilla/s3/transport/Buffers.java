package io.flotilla.s3.transport;

import io.flotilla.net.Memory;

/**
 * The buffer sizes of a connection. Large buffers need fewer switches between threads, but only a few connections can have
 * them. Otherwise a few hundred stalled clients would fill the direct memory.
 */
public enum Buffers {
  SMALL(32, 64, 80),
  LARGE(128, 192, 160);

  final int readBytes;
  final int inboxBytes;
  /** More than a block of a file. */
  final int writeBytes;

  Buffers(int readKibibytes, int inboxKibibytes, int writeKibibytes) {
    readBytes = readKibibytes << 10;
    inboxBytes = inboxKibibytes << 10;
    writeBytes = writeKibibytes << 10;
  }

  /** A full inbox, the read that has filled it, one that is being parsed, one that is being decrypted, and two writes. */
  public Memory whenFull() {
    return new Memory(0, inboxBytes + 3L * readBytes + 2L * writeBytes);
  }
}
