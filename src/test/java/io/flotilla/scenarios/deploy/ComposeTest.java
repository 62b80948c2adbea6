package io.flotilla.scenarios.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.http.BuildInfo;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("deploy")
class ComposeTest {
  /** The user is one as on OpenShift. */
  @Test
  void threeContainersOfAnyUserServeAllProtocols(@TempDir Path folder) throws Exception {
    try (Sandbox sandbox = new Sandbox(folder)) {
      sandbox.addImage("flotilla:" + BuildInfo.version());

      sandbox.run("""
          docker-compose -f deploy/compose.yml -f deploy/compose-etcd.yml -f deploy/compose-zookeeper.yml -f deploy/compose-s3.yml \
            config --format json | python3 "$SCRIPTS/compose.py" 12345:0
          """);

      assertThat(sandbox.run("""
          n1() { python3 "$SCRIPTS/containers.py" exec n1 "$@"; }
          n1 flotilla access add shop --admin >&2
          n1 flotilla access token shop --s3 > shop.s3
          eventually etcdctl --endpoints 127.0.0.1:2380 put greeting from-etcd >&2
          etcdctl --endpoints 127.0.0.1:2381 get greeting --print-value-only
          AWS_SHARED_CREDENTIALS_FILE=shop.s3 python3 - <<END
          import boto3, kazoo.client
          s3 = boto3.client("s3", endpoint_url="http://127.0.0.1:9001")
          s3.create_bucket(Bucket="photos")
          s3.put_object(Bucket="photos", Key="greeting", Body="from-s3")
          print(s3.get_object(Bucket="photos", Key="greeting")["Body"].read().decode())
          zk = kazoo.client.KazooClient("127.0.0.1:2183")
          zk.start(120)
          print(zk.create("/from-zookeeper"))
          END
          """).lines()).containsExactly("from-etcd", "from-s3", "/from-zookeeper");
      assertThat(sandbox.run("python3 \"$SCRIPTS/containers.py\" exec n1 sh -c 'cat /proc/[0-9]*/maps'")).as("the node's mapped files")
          .containsPattern("/opt/flotilla/cache/\\d+-node.aot");
      double heapGib = Double.parseDouble(sandbox.run("curl -s 127.0.0.1:8081/metrics | sed -n 's/^flotilla_heap_max_bytes //p'")) / (1 << 30);
      assertThat(heapGib).as("half of the memory limit").isEqualTo(2);
    }
  }
}
