package io.flotilla.scenarios.zookeeper.comparison;

import java.io.IOException;
import java.util.List;

/**
 * The numbered sessions of a script at one server. A session's events enter the transcript with its next answer. So an
 * event that arrives after that answer shows as a difference.
 */
interface Driver extends AutoCloseable {
  int TIMEOUT_MILLIS = 40_000;

  void open(int session) throws Exception;

  /** Sends all calls without a pause, and then waits for their answers. */
  void send(int session, List<Call> calls) throws Exception;

  /** Drops the connection, and keeps the session. */
  void disconnect(int session) throws Exception;

  /** Connects to the next node. */
  void reconnect(int session) throws Exception;

  /** Closes the session. */
  void end(int session) throws Exception;

  @Override
  void close() throws IOException;
}
