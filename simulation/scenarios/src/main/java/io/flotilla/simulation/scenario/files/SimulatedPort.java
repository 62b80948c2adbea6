package io.flotilla.simulation.scenario.files;

import io.flotilla.files.namespace.ChunkPort;
import io.flotilla.files.platform.ChunkNetwork;
import io.flotilla.files.platform.Link;
import io.flotilla.simulation.world.Network;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** The chunk port of one start of a node. After a crash, its peers see either resets, as after a kill, or silence, as after a power cut. */
final class SimulatedPort implements ChunkNetwork {
  private final SimulatedThreads threads;
  private final Function<String, SimulatedPort> portsByHost;
  private final RandomGenerator random;
  private final int number;
  private final CompletableFuture<Consumer<Link>> handler = new CompletableFuture<>();
  private final List<SimulatedLink> links = new ArrayList<>();
  private boolean isSilent;
  private boolean isClosed;

  SimulatedPort(SimulatedThreads threads, Function<String, SimulatedPort> portsByHost) {
    this.threads = threads;
    this.portsByHost = portsByHost;
    random = threads.node.world().newRandom();
    number = threads.node.incarnation();
    threads.node.onCrash(random.nextBoolean() ? this::close : () -> isSilent = true);
  }

  @Override
  public String host() {
    return threads.node.id();
  }

  @Override
  public int port() {
    return number;
  }

  @Override
  public void serve(Consumer<Link> server) {
    handler.complete(server);
  }

  @Override
  public Link connect(ChunkPort port, Duration limit) throws IOException {
    long startNanos = threads.nanos();
    while (!reaches(portsByHost.apply(port.host()))) {
      Duration left = limit.minus(threads.since(startNanos));
      if (!left.isPositive()) {
        throw new SocketTimeoutException("Connect timed out");
      }
      threads.sleep(Collections.min(List.of(left, SimulatedLink.RETRANSMISSION)));
    }
    SimulatedPort other = portsByHost.apply(port.host());
    if (other.number != port.port() || other.isClosed || !other.threads.isAlive()) {
      throw new ConnectException("Connection refused");
    }
    SimulatedLink link = new SimulatedLink(threads, random);
    links.add(link);
    other.accept(link.connectTo(other.threads));
    return link;
  }

  private boolean reaches(SimulatedPort other) {
    Network network = threads.node.world().network();
    return !other.isSilent && !network.isCut(threads.node, other.threads.node) && !network.isCut(other.threads.node, threads.node);
  }

  private void accept(SimulatedLink link) {
    links.add(link);
    var _ = handler.thenAccept(server -> threads.start("connection", () -> {
      server.accept(link);
      link.close();
    }));
  }

  @Override
  public void close() {
    isClosed = true;
    breakLinks();
  }

  /** Breaks all connections. The port takes new ones. */
  void breakLinks() {
    links.forEach(SimulatedLink::close);
    links.clear();
  }
}
