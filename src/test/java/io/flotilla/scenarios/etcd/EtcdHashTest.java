package io.flotilla.scenarios.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Cli;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code HashKV} through etcdctl and the JSON gateway. The scenario ET19 has a member that differs. */
@Tag("slow")
@Tag("etcd")
class EtcdHashTest {
  @TempDir
  private Path folder;

  @Test
  void allMembersHaveOneHashAtARevision() throws Exception {
    EtcdPrograms.assumeEtcd();
    try (EtcdCluster cluster = EtcdCluster.start(folder.resolve("cluster"), 3)) {
      Cli.Result result = EtcdPrograms.script(folder, cluster.urls(), """
          for key in a b a c; do head -c 300000 /dev/zero | tr '\\0' $key | etcdctl put $key; done > /dev/null
          etcdctl compact 3 > /dev/null
          until [ "$(etcdctl endpoint hashkv -w json | grep -o '"compact_revision":3' | wc -l)" = 3 ]; do sleep 0.1; done
          hashes() { etcdctl endpoint hashkv "$@" | cut -d , -f 2; }
          { hashes --rev 4; hashes --rev 5; hashes; } | uniq -c | awk '{ print $1 }'
          etcdctl endpoint hashkv --rev 2 2>&1 | grep -o 'has been compacted' | uniq
          etcdctl endpoint hashkv --rev 6 2>&1 | grep -o 'future revision' | uniq
          curl -s "${ETCDCTL_ENDPOINTS%%,*}/v3/maintenance/hashkv" -d '{"revision":4}' | sed 's/.*"hash":[0-9]*,//'
          """);

      assertThat(result.out().lines()).as(result.err())
          .containsExactly("3", "6", "has been compacted", "future revision", "\"compact_revision\":\"3\",\"hash_revision\":\"4\"}");
    }
  }
}
