package io.flotilla.scenarios.etcd;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;

/** One member of the etcd that is on the {@code PATH}. */
final class RealEtcd implements AutoCloseable {
  final int port = LocalCluster.freePorts(2);
  private final Process process;

  RealEtcd(Path folder) throws IOException, InterruptedException {
    EtcdPrograms.assumeEtcd();
    String peers = "http://127.0.0.1:" + (port + 1);
    process = new ProcessBuilder("etcd", "--data-dir", folder.resolve("etcd").toString(), "--listen-client-urls", url(),
        "--advertise-client-urls", url(), "--listen-peer-urls", peers, "--initial-advertise-peer-urls", peers,
        "--initial-cluster", "default=" + peers).redirectErrorStream(true)
        .redirectOutput(folder.resolve("etcd.log").toFile()).start();
    Await.until("etcd answers", () -> EtcdPrograms.script(folder, url(), "etcdctl get a").status() == 0);
  }

  String url() {
    return "http://127.0.0.1:" + port;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
