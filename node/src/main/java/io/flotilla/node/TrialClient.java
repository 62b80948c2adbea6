package io.flotilla.node;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;

/** One connection of the {@link TrialRun}. It uses a plain socket, so that the JVM spends its time on the code of the nodes. */
abstract class TrialClient {
  static final String VALUE = "x".repeat(256);
  private static final int KEYS = 1000;
  /** So many requests in a row use the same key. The first of them is a write. */
  static final int REQUESTS_PER_KEY = 8;

  /** Begins a protocol on a new connection. */
  interface Opener {
    TrialClient open(Socket socket) throws IOException;
  }

  final DataInputStream in;
  private final Socket socket;

  TrialClient(Socket socket) throws IOException {
    this.socket = socket;
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
  }

  /** Sends the request with this number, which counts from 0, and returns whether it has succeeded. */
  abstract boolean request(long number) throws IOException;

  final void write(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
  }

  static String keyOf(long number) {
    return "key-" + number / REQUESTS_PER_KEY % KEYS;
  }

  static boolean isRead(long number) {
    return number % REQUESTS_PER_KEY >= 5;
  }
}
