package io.flotilla.scenarios.zookeeper.comparison;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * One Java client. It connects only when the script says so, and queues its answers and events in the order of their
 * callbacks.
 */
final class ClientSession {
  private final int number;
  private final Semaphore attempts = new Semaphore(1);
  private final BlockingQueue<KeeperState> states = new LinkedBlockingQueue<>();
  private final BlockingQueue<Line> lines = new LinkedBlockingQueue<>();
  private final ZooKeeper client;
  private final ClientCalls calls;

  private final class Nodes implements HostProvider {
    private final Server server;
    private int next = number;

    Nodes(Server server) {
      this.server = server;
    }

    @Override
    public InetSocketAddress next(long spinDelay) {
      attempts.acquireUninterruptibly();
      return server.address(next++);
    }

    /** The client divides its time for an attempt by this number. */
    @Override
    public int size() {
      return 1;
    }

    @Override
    public void onConnected() {}

    @Override
    public boolean updateServerList(Collection<InetSocketAddress> addresses, InetSocketAddress current) {
      return false;
    }
  }

  ClientSession(Server server, int number, String chroot) throws IOException {
    this.number = number;
    ZKClientConfig config = new ZKClientConfig();
    config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
    String address = server.address(number).getHostString() + ":" + server.address(number).getPort();
    client = new ZooKeeper(address + chroot, Driver.TIMEOUT_MILLIS, this::onState, false, new Nodes(server), config);
    calls = new ClientCalls(client, number, chroot, lines::add);
  }

  private void onState(WatchedEvent event) {
    states.add(event.getState());
  }

  ClientCalls calls() {
    return calls;
  }

  Line take() throws InterruptedException {
    return Objects.requireNonNull(lines.poll(Await.LIMIT.toSeconds(), SECONDS), "no answer");
  }

  Line awaitConnection() throws InterruptedException {
    awaitState(KeeperState.SyncConnected);
    return new Line(number, "connected")
        .add(new Line.SessionId(client.getSessionId()), "timeout", client.getSessionTimeout());
  }

  void disconnect() throws IOException, InterruptedException {
    client.getTestable().closeSocket();
    client.sync("/", (_, _, _) -> {}, null); // The client notices the loss when it has something to send.
    awaitState(KeeperState.Disconnected);
  }

  Line reconnect() throws InterruptedException {
    attempts.release();
    return awaitConnection();
  }

  private void awaitState(KeeperState expected) throws InterruptedException {
    assertThat(states.poll(Await.LIMIT.toSeconds(), SECONDS)).as("the state of session %d", number).isEqualTo(expected);
  }

  void close() throws IOException {
    attempts.release(Short.MAX_VALUE);
    try {
      client.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException(e.toString());
    }
  }
}
