package io.flotilla.soak.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** A host's network namespace, with a cable to the bridge. The clients are on the bridge itself. */
public final class Network {
  private static final String BRIDGE = "bridge0";
  private static final String SUBNET = "10.77.0.";
  private static final String BRIDGE_ADDRESS = addressOf(254);
  /** By default, a bridge has the MAC address of one of its cables. Unplugging that cable would also cut off the other hosts. */
  private static final String BRIDGE_MAC = "02:00:00:00:00:fe";

  private final String cable;
  private final Path namespace;
  private final String address;

  Network(int number, Path folder, Setup setup) throws IOException, InterruptedException {
    cable = "cable" + number;
    namespace = Files.createFile(folder.resolve("network"));
    address = addressOf(number);
    Shell.run("unshare", "--net=" + namespace, "true");
    Shell.run("ip", "link", "add", cable, "up", "master", BRIDGE, "type", "veth", "peer", "name", "eth0", "netns", namespace);
    Shell.run("nsenter", "--net=" + namespace, "ip", "address", "add", address + "/24", "dev", "eth0");
    Shell.run("nsenter", "--net=" + namespace, "ip", "link", "set", "eth0", "up");
    Shell.run("nsenter", "--net=" + namespace, "ip", "link", "set", "lo", "up");
    if (setup.roundTrip().isPositive()) {
      // The hosts are in the subnet's lower half.
      Shell.run("nsenter", "--net=" + namespace, "ip", "route", "add", addressOf(0) + "/25", "via", BRIDGE_ADDRESS);
    }
  }

  static void createBridge(Setup setup) throws IOException, InterruptedException {
    Shell.run("ip", "link", "set", "lo", "up");
    Shell.run("ip", "link", "add", BRIDGE, "up", "address", BRIDGE_MAC, "type", "bridge");
    Shell.run("ip", "address", "add", BRIDGE_ADDRESS + "/24", "dev", BRIDGE);
    if (setup.roundTrip().isPositive()) {
      DelayLine.start(setup, BRIDGE);
    }
  }

  static String addressOf(int number) {
    return SUBNET + number;
  }

  public String address() {
    return address;
  }

  /** The words that run a command in this namespace. They change no process id. */
  List<String> enter() {
    return List.of("nsenter", "--net=" + namespace);
  }

  /**
   * Drops incoming packets until {@link #allow} is called with the same table.
   *
   * @param match an expression of nftables that selects some of the senders' packets. Empty: all
   */
  public void drop(String table, List<Host> senders, String match) throws IOException, InterruptedException {
    String addresses = senders.stream().map(Host::address).collect(Collectors.joining(", "));
    nft("table ip %s { chain input { type filter hook input priority 0; ip saddr { %s } %s drop; }; }".formatted(table, addresses, match));
  }

  public void allow(String table) throws IOException, InterruptedException {
    nft("add table ip %s; delete table ip %s".formatted(table, table));
  }

  /** Afterwards the host is silent, even when the kernel closes the sockets of its dead node. */
  void unplug() throws IOException, InterruptedException {
    Shell.run("ip", "link", "set", cable, "nomaster");
  }

  void plugIn() throws IOException, InterruptedException {
    Shell.run("ip", "link", "set", cable, "master", BRIDGE);
  }

  private void nft(String commands) throws IOException, InterruptedException {
    Shell.run("nsenter", "--net=" + namespace, "nft", commands);
  }
}
