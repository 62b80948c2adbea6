package io.flotilla.scenarios.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One member of the etcd that is on the {@code PATH}. */
final class RealEtcd implements AutoCloseable {
  final int port;
  private final Process process;

  /** A cluster of one member, whose data is in {@code etcd} below the folder. */
  RealEtcd(Path folder) throws IOException, InterruptedException {
    this(folder, LocalCluster.freePorts(2), 1, 0);
    awaitLeader(folder);
  }

  private RealEtcd(Path folder, int firstPort, int members, int index) throws IOException, InterruptedException {
    EtcdPrograms.assumeEtcd();
    port = firstPort + 2 * index;
    String all = IntStream.range(0, members).mapToObj(each -> "m" + each + "=" + peerUrlOf(firstPort + 2 * each)).collect(Collectors.joining(","));
    process = new ProcessBuilder("etcd", "--name", "m" + index, "--data-dir", Files.createDirectories(folder).resolve("etcd").toString(),
        "--listen-client-urls", url(), "--advertise-client-urls", url(), "--listen-peer-urls", peerUrlOf(port),
        "--initial-advertise-peer-urls", peerUrlOf(port), "--initial-cluster", all).redirectErrorStream(true)
        .redirectOutput(folder.resolve("etcd.log").toFile()).start();
  }

  /** A member that starts from a snapshot, as etcd's manual describes it. */
  static RealEtcd restore(Path snapshot, Path folder) throws IOException, InterruptedException {
    int port = LocalCluster.freePorts(2);
    Cli.Result restored = EtcdPrograms.script(Files.createDirectories(folder), "http://127.0.0.1:" + port,
        "etcdctl snapshot restore %s --name m0 --data-dir etcd --initial-cluster m0=%s --initial-advertise-peer-urls %<s"
            .formatted(snapshot, peerUrlOf(port)));
    assertThat(restored.status()).as(restored.err()).isZero();
    return new RealEtcd(folder, port, 1, 0).awaitLeader(folder);
  }

  /** The first of three members. The others are killed once {@code prepare} has run. */
  static RealEtcd lastOfThree(Path folder, Consumer<RealEtcd> prepare) throws IOException, InterruptedException {
    int firstPort = LocalCluster.freePorts(6);
    try (RealEtcd _ = new RealEtcd(folder.resolve("m1"), firstPort, 3, 1); RealEtcd _ = new RealEtcd(folder.resolve("m2"), firstPort, 3, 2)) {
      RealEtcd first = new RealEtcd(folder.resolve("m0"), firstPort, 3, 0).awaitLeader(folder);
      prepare.accept(first);
      return first;
    }
  }

  private RealEtcd awaitLeader(Path folder) {
    try {
      Await.until("etcd answers", () -> EtcdPrograms.script(folder, url(), "etcdctl get a").status() == 0);
      return this;
    } catch (AssertionError failure) {
      close();
      throw failure;
    }
  }

  private static String peerUrlOf(int clientPort) {
    return "http://127.0.0.1:" + (clientPort + 1);
  }

  String url() {
    return "http://127.0.0.1:" + port;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
