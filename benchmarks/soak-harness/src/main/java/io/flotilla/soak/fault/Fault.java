package io.flotilla.soak.fault;

import io.flotilla.soak.host.Cluster;
import io.flotilla.soak.host.Host;
import io.flotilla.soak.host.NodeProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Something that goes wrong for a while. Faults of different kinds may overlap, also on one host. */
public sealed interface Fault {
  /** Groups the faults in the report. */
  enum Family { PROCESS, POWER, NETWORK, DISK_OR_CLOCK, OPERATOR }

  Family family();

  String description();

  void begin(Cluster cluster) throws IOException, InterruptedException;

  /** Removes the cause. The nodes that have died are started when all faults of the round have ended. */
  void end(Cluster cluster) throws IOException, InterruptedException;

  /** Whether this fault would hang if the disk of that host were frozen. */
  default boolean needsDiskOf(String frozen) {
    return switch (this) {
      case Crash crash -> crash.host().equals(frozen);
      case Pause pause -> pause.host().equals(frozen);
      case FullDisk full -> full.host().equals(frozen);
      case PowerCut cut -> cut.hosts().contains(frozen);
      case Partition _, FrozenDisk _, SlowSyncs _, BlockedLog _, ClockJump _ -> false;
    };
  }

  record Crash(String host) implements Fault {
    @Override
    public Family family() {
      return Family.PROCESS;
    }

    @Override
    public String description() {
      return "kill -9 of " + host;
    }

    @Override
    public void begin(Cluster cluster) throws IOException, InterruptedException {
      cluster.host(host).node().kill();
    }

    @Override
    public void end(Cluster cluster) {}
  }

  record Pause(String host) implements Fault {
    @Override
    public Family family() {
      return Family.PROCESS;
    }

    @Override
    public String description() {
      return "pause of " + host;
    }

    @Override
    public void begin(Cluster cluster) throws IOException, InterruptedException {
      NodeProcess.pause(List.of(cluster.host(host)));
    }

    @Override
    public void end(Cluster cluster) throws IOException, InterruptedException {
      cluster.host(host).node().resume();
    }
  }

  /** If it hits all permanent hosts, it hits the fourth too. */
  record PowerCut(List<String> hosts) implements Fault {
    public PowerCut {
      hosts = List.copyOf(hosts);
    }

    boolean isTotal() {
      return hosts.containsAll(Cluster.PERMANENT);
    }

    @Override
    public Family family() {
      return Family.POWER;
    }

    @Override
    public String description() {
      return "power cut of " + (isTotal() ? "all hosts" : String.join(" and ", hosts));
    }

    @Override
    public void begin(Cluster cluster) throws IOException, InterruptedException {
      NodeProcess.pause(victims(cluster));
      for (Host host : victims(cluster)) {
        host.losePower();
      }
      for (Host host : victims(cluster)) {
        host.loseMemory();
      }
    }

    @Override
    public void end(Cluster cluster) throws IOException, InterruptedException {
      for (Host host : victims(cluster)) {
        host.regainPower();
      }
    }

    private List<Host> victims(Cluster cluster) {
      return isTotal() ? cluster.members() : hosts.stream().map(cluster::host).toList();
    }
  }

  /**
   * Packets between a host and some others are lost. The clients still reach all hosts.
   *
   * @param others the names of the other hosts
   */
  record Partition(Shape shape, String host, List<String> others) implements Fault {
    public enum Shape {
      ALONE("%s is cut off", true, true, ""),
      DEAF("%s receives nothing, but sends", true, false, ""),
      MUTE("%s sends nothing, but receives", false, true, ""),
      ONE_LINK("the link between %s and %s is cut", true, true, ""),
      LOSSY("%s loses a fifth of its packets", true, true, "numgen random mod 5 0"),
      LINK_PORT("the link port is blocked to and from %s", true, true, "tcp dport " + Host.LINK_PORT);

      private final String description;
      private final boolean dropsIncoming;
      private final boolean dropsOutgoing;
      private final String match;

      Shape(String description, boolean dropsIncoming, boolean dropsOutgoing, String match) {
        this.description = description;
        this.dropsIncoming = dropsIncoming;
        this.dropsOutgoing = dropsOutgoing;
        this.match = match;
      }
    }

    public Partition {
      others = List.copyOf(others);
    }

    @Override
    public Family family() {
      return Family.NETWORK;
    }

    @Override
    public String description() {
      return shape.description.formatted(host, others.getFirst());
    }

    @Override
    public void begin(Cluster cluster) throws IOException, InterruptedException {
      if (shape.dropsIncoming) {
        cluster.host(host).network().drop(shape.name(), others.stream().map(cluster::host).toList(), shape.match);
      }
      if (shape.dropsOutgoing) {
        for (String other : others) {
          cluster.host(other).network().drop(shape.name(), List.of(cluster.host(host)), shape.match);
        }
      }
    }

    @Override
    public void end(Cluster cluster) throws IOException, InterruptedException {
      for (Host any : cluster.hosts()) {
        any.network().allow(shape.name());
      }
    }
  }

  record FullDisk(String host) implements Fault {
    /** In this time the node notices the full disk, and deletes its reserve. */
    private static final Duration REACTION = Duration.ofSeconds(3);

    @Override
    public Family family() {
      return Family.DISK_OR_CLOCK;
    }

    @Override
    public String description() {
      return "full disk of " + host;
    }

    @Override
    public void begin(Cluster cluster) throws IOException, InterruptedException {
      cluster.host(host).disk().fill();
      Thread.sleep(REACTION);
      cluster.host(host).disk().fill();
    }

    @Override
    public void end(Cluster cluster) throws IOException {
      cluster.host(host).disk().makeRoom();
    }
  }

  record FrozenDisk(String host) implements Fault {
    @Override
    public Family family() {
      return Family.DISK_OR_CLOCK;
    }

    @Override
    public String description() {
      return "frozen disk of " + host;
    }

    @Override
    public void begin(Cluster cluster) throws IOException, InterruptedException {
      cluster.host(host).disk().freeze();
    }

    @Override
    public void end(Cluster cluster) throws IOException, InterruptedException {
      cluster.host(host).disk().thaw();
    }
  }

  record SlowSyncs(List<String> hosts, Duration delay) implements Fault {
    public SlowSyncs {
      hosts = List.copyOf(hosts);
    }

    @Override
    public Family family() {
      return Family.DISK_OR_CLOCK;
    }

    @Override
    public String description() {
      return "syncs of %d ms at %s".formatted(delay.toMillis(), hosts.size() == 1 ? hosts.getFirst() : "all hosts");
    }

    @Override
    public void begin(Cluster cluster) throws IOException {
      set(cluster, delay);
    }

    @Override
    public void end(Cluster cluster) throws IOException {
      set(cluster, Duration.ZERO);
    }

    private void set(Cluster cluster, Duration next) throws IOException {
      for (String host : hosts) {
        cluster.host(host).syncDelay().set(next);
      }
    }
  }

  record BlockedLog(String host) implements Fault {
    @Override
    public Family family() {
      return Family.DISK_OR_CLOCK;
    }

    @Override
    public String description() {
      return "blocked log of " + host;
    }

    @Override
    public void begin(Cluster cluster) throws IOException, InterruptedException {
      cluster.host(host).node().log().block();
    }

    @Override
    public void end(Cluster cluster) {
      cluster.host(host).node().log().unblock();
    }
  }

  /** The clock jumps, and at the end it jumps back. */
  record ClockJump(String host, Duration offset) implements Fault {
    @Override
    public Family family() {
      return Family.DISK_OR_CLOCK;
    }

    @Override
    public String description() {
      return "the clock of %s is %d s %s".formatted(host, offset.abs().toSeconds(), offset.isNegative() ? "behind" : "ahead");
    }

    @Override
    public void begin(Cluster cluster) throws IOException {
      cluster.host(host).clock().set(offset);
    }

    @Override
    public void end(Cluster cluster) throws IOException {
      cluster.host(host).clock().set(Duration.ZERO);
    }
  }
}
