package io.flotilla.scenarios.fairness;

import java.io.IOException;

/** How clients use one port. Each method that has an answer expects a success, and never tries again. */
interface Protocol {
  int SMALL_BYTES = 5_000;
  int LARGE_BYTES = 1_000_000;

  /** Stores a value of this size, under a key that stands for the size. */
  void write(Login user, int bytes) throws Exception;

  /** Reads the small value, and renews a lease or a session if the protocol has one. */
  void readAndRenew(Login user) throws Exception;

  /** Announces a large write without having logged in, and sends one byte of it. */
  void stallAsStranger(Crowd crowd) throws IOException;

  /** Announces a large write, and sends so many bytes of it. */
  void stallWrite(Crowd crowd, Login user, int sentBytes) throws IOException;

  /** Asks for the large value several times, and reads nothing. */
  void stallRead(Crowd crowd, Login user) throws IOException;
}
