package io.flotilla.soak.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** A machine with one node. */
public record Host(String name, Network network, Disk disk, WallClock clock, SyncDelay syncDelay, NodeProcess node) {
  public static final int HTTP_PORT = 8080;
  public static final int LINK_PORT = 7357;

  /** Hosts with an odd number get XFS, and the others ext4. */
  static Host create(int number, Setup setup, Certificates certificates) throws IOException, InterruptedException {
    String name = "n" + number;
    Path folder = Files.createDirectory(setup.work().resolve(name));
    Network network = new Network(number, folder, setup);
    Disk disk = new Disk(number % 2 == 1 ? Disk.Type.XFS : Disk.Type.EXT4, folder);
    WallClock clock = new WallClock(folder);
    SyncDelay syncDelay = new SyncDelay(folder);
    Map<String, String> preloads = new HashMap<>(Map.of("LD_PRELOAD", setup.faketime() + ":" + setup.slowSync()));
    preloads.putAll(clock.environment());
    preloads.putAll(syncDelay.environment());
    NodeProcess node = new NodeProcess(name, setup, certificates, network, disk.root().resolve("data"), preloads);
    return new Host(name, network, disk, clock, syncDelay, node);
  }

  public String address() {
    return network.address();
  }

  public String url() {
    return "https://" + address() + ":" + HTTP_PORT;
  }

  /** The first half of a power cut, for a paused node. Afterwards the host sends nothing, and nothing more reaches its disk. */
  public void losePower() throws IOException, InterruptedException {
    network.unplug();
    disk.cutPower();
  }

  /** The second half of a power cut: everything in memory is lost. */
  public void loseMemory() throws IOException, InterruptedException {
    node.kill();
    disk.mountAgain();
  }

  public void regainPower() throws IOException, InterruptedException {
    network.plugIn();
  }

  @Override
  public String toString() {
    return name;
  }
}
