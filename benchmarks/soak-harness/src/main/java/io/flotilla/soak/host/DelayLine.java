package io.flotilla.soak.host;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;

/** Runs {@code benchmarks/lib/delay-line.c}. It delays the packets that the bridge's address forwards, so the clients have no delay. */
final class DelayLine {
  private static final String DEVICE = "delay0";
  private static final int ROUTING_TABLE = 1;

  private DelayLine() {}

  /** The program's input stays open, so the program ends with this JVM. */
  static void start(Setup setup, String bridge) throws IOException, InterruptedException {
    Shell.run("ip", "tuntap", "add", DEVICE, "mode", "tun");
    Shell.run("ip", "link", "set", DEVICE, "up", "txqueuelen", 10_000);
    Shell.run("ip", "route", "add", "default", "dev", DEVICE, "table", ROUTING_TABLE);
    Shell.run("ip", "rule", "add", "iif", bridge, "table", ROUTING_TABLE);
    Shell.run("sysctl", "net.ipv4.ip_forward=1", "net.ipv4.conf.all.rp_filter=0", "net.ipv4.conf." + DEVICE + ".rp_filter=0");
    Process line = new ProcessBuilder("nice", "-n", "-20", setup.work().resolve("delay-line").toString(), DEVICE)
        .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    line.getOutputStream().write((setup.roundTrip().toMillis() + "\n").getBytes(US_ASCII));
    line.getOutputStream().flush();
  }
}
