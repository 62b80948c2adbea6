package io.flotilla.scenarios.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.files.FilesCluster;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The commands for repositories on real nodes: a bucket of another cluster, parts of a backup, and {@code up
 * --restore}.
 */
@Tag("slow")
@Tag("tools")
class RepositoryCommandsTest {
  private static final String DOMAIN = "flotilla.files.s3.domain=store.test";

  @TempDir
  private Path folder;

  /** {@code far} sends a command to the store of the second cluster. */
  private String functions;

  @Test
  void aBackupAtAnotherStoreBringsBackPartsAndWholeClusters() throws Exception {
    try (FilesCluster store = FilesCluster.start(folder.resolve("store"), 1, LocalCluster.PATIENT, DOMAIN)) {
      functions = """
          run() { ./flotilla "$@" 2>&1 || echo "status $?"; }
          far() { AWS_SHARED_CREDENTIALS_FILE=${KEYS:-store}/s3-credentials run "$@" --s3-endpoint %s; }
          """.formatted(store.endpoint("n1"));
      try (FilesCluster shop = FilesCluster.start(folder.resolve("shop"), 1, LocalCluster.PATIENT)) {
        save();
        restoreParts(shop);
        saveWithBucketInHostName(store);
        saveNextToDataFolder();
      }
      foundAgain();
    }
  }

  private void save() throws Exception {
    assertThat(script("""
        mkdir in; for i in 1 2 3; do echo $i > in/$i; done; head -c 20000000 /dev/urandom > in/large
        printf 'Prices;\\r\\nid;price\\r\\napple;=1\\r\\n' > prices.csv
        run files mb s3://backups --data store
        run files mb s3://photos --data shop
        run files cp -r in s3://photos/ --data shop
        run tables create prices --family f --data shop
        run table prices import prices.csv --data shop
        far backup create s3://backups/shop --data shop
        KEYS=shop far backup create s3://backups/shop --data shop
        far backup create s3://backups/own --data store
        far backup verify s3://backups/shop
        run status --data shop
        run backup create photos --data shop; test -e photos || echo "no file"
        ./flotilla backup create - --without files --data shop | tee other.gz | ./flotilla backup verify - 2>&1
        run status --data shop
        """)).containsSubsequence("Imported 1 row", "4 objects", "InvalidAccessKeyId", "status 1", "lies inside the cluster", "status 1",
        "is intact", "The last backup is from", "add --without files", "no file", "standard input is intact", "lacks the files",
        "and lacks the files and the S3 keys. The last complete one is from");
  }

  private void saveWithBucketInHostName(FilesCluster store) throws Exception {
    assertThat(script("""
        echo 127.0.0.1 backups.store.test > hosts
        export JDK_JAVA_OPTIONS=-Djdk.net.hosts.file=hosts FLOTILLA_S3_ADDRESSING_STYLE=virtual
        export AWS_SHARED_CREDENTIALS_FILE=store/s3-credentials
        run backup create s3://backups/hosted --data shop --s3-endpoint http://store.test:%d
        far backup verify s3://backups/hosted
        """.formatted(store.endpoint("n1").getPort()))).containsSubsequence("It is not encrypted.", "is intact");
  }

  private void saveNextToDataFolder() throws Exception {
    assertThat(script("""
        mkdir -p srv/n1; cp shop/n1/access-token srv/n1
        for place in srv srv/n1 shop; do run backup create $place/backups/ --without files --data shop; done
        """)).containsSubsequence("to srv/backups.", "srv/n1/backups lies inside", "shop/backups lies inside");
  }

  private void restoreParts(FilesCluster shop) throws Exception {
    shop.nodes().expect(200, "DELETE", "/v1/tables/prices", "");
    assertThat(script("""
        far backup restore s3://backups/shop --table prices --as monday --data shop
        run table monday export --data shop
        printf 'id,price\\napple,2\\n' > changed.csv; run table monday import changed.csv --data shop
        far backup restore s3://backups/shop --table prices --as monday --data shop
        far backup restore s3://backups/shop --table prices --as monday --overwrite --data shop
        far backup restore s3://backups/shop --table prices --as monday --data shop
        far backup restore s3://backups/shop --table none --data shop
        far backup restore s3://backups/shop --bucket photos --data shop
        far backup restore s3://backups/shop --bucket photos --as copy --data shop
        run files cp -r s3://copy/ copy --data shop; diff -r in copy && echo equal
        far backup restore s3://backups/shop --bucket photos --as copy --data shop
        """)).containsSubsequence("Restored 1 row into the table monday: 1 written", "\"apple\",\"'=1\"",
        "the column 'f:price' of the row 'apple' exists with another value", "1 written, 0 unchanged", "0 written, 1 unchanged",
        "has no table none", "already exists", "Restored 4 objects", "equal",
        "has already been restored");
  }

  /** The first attempt stops at a damaged pack, and the second one continues it. */
  private void foundAgain() throws Exception {
    int port = LocalCluster.freePorts(8);
    String up = "run up --detach --nodes 1 --data new --http-port %d --s3-port %d --restore local"
        .formatted(port, port + 4);
    try {
      assertThat(script("""
          run files cp -r s3://backups/shop/ local --data store
          pack=$(ls local/packs/*); cp $pack good; head -c 16 /dev/zero | dd of=$pack bs=1 seek=10000000 conv=notrunc 2> /dev/null
          %1$s
          run status --data new
          run backup restore other.gz --data new
          cp good $pack
          %1$s
          run files cp -r s3://photos/ again --data new; diff -r in again && echo equal
          %1$s
          """.formatted(up))).containsSubsequence("s3://photos/large is lost", "--accept-loss", "status 1", "closed until a restore completes",
          "the restore of another backup is unfinished", "Restored", "equal", "already has a cluster");
    } finally {
      script("run down --data new");
    }
  }

  private String script(String lines) throws IOException, InterruptedException {
    return Cli.script(folder, functions + lines).out();
  }
}
