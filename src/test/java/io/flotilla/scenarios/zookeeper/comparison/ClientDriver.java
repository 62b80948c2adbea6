package io.flotilla.scenarios.zookeeper.comparison;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.ZooDefs.OpCode;

/** Sends calls through ZooKeeper's own Java client. */
final class ClientDriver implements Driver {
  private static final int SESSION_WITH_CHROOT = 3;

  private final Server server;
  private final Transcript transcript;
  private final String chroot;
  private final Map<Integer, ClientSession> sessions = new HashMap<>();

  ClientDriver(Server server, Transcript transcript, String chroot) {
    this.server = server;
    this.transcript = transcript;
    this.chroot = chroot;
  }

  @Override
  public void open(int number) throws Exception {
    ClientSession session = new ClientSession(server, number, number == SESSION_WITH_CHROOT ? chroot : "");
    sessions.put(number, session);
    transcript.add(session.awaitConnection());
  }

  @Override
  public void send(int number, List<Call> calls) throws Exception {
    ClientSession session = sessions.get(number);
    int unanswered = 0;
    for (Call call : calls) {
      if (call.opcode() == OpCode.whoAmI) {
        // The client has this call only in a form that blocks. Its answer then passes the events that wait for their thread.
        session.calls().start(Call.SYNC);
        receive(session, unanswered + 1);
        unanswered = 0;
      }
      session.calls().start(call);
      unanswered += call.opcode() == OpCode.auth ? 0 : 1;
    }
    receive(session, unanswered);
  }

  private void receive(ClientSession session, int answers) throws InterruptedException {
    for (int left = answers; left > 0; ) {
      Line line = session.take();
      transcript.add(line);
      left -= line.facts().contains(Coverage.CALL) ? 1 : 0;
    }
  }

  @Override
  public void disconnect(int session) throws Exception {
    sessions.get(session).disconnect();
  }

  @Override
  public void reconnect(int session) throws InterruptedException {
    transcript.add(sessions.get(session).reconnect());
  }

  @Override
  public void end(int session) throws IOException {
    sessions.remove(session).close();
  }

  @Override
  public void close() throws IOException {
    for (ClientSession session : sessions.values()) {
      session.close();
    }
  }
}
