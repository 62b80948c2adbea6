package io.flotilla.scenarios.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.files.FilesCluster;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Encrypted backups of a real node, and the program age. Without that, the test is skipped unless {@code FLOTILLA_REQUIRE_AGE} is set. */
@Tag("slow")
@Tag("tools")
class EncryptionTest {
  private static final String FUNCTIONS = """
      run() { ./flotilla "$@" 2>&1 || echo "status $?"; }
      mkdir -p tmp; export TMPDIR=$PWD/tmp FLOTILLA_BACKUP_KEY_FILE=shop.key
      """;

  @TempDir
  private Path folder;

  @Test
  void ageOpensEachFileAndTheStoreLearnsNothing() throws Exception {
    assumeTrue(System.getenv("FLOTILLA_REQUIRE_AGE") != null || script("hash age age-keygen && echo found").contains("found"), "needs age");
    try (FilesCluster _ = FilesCluster.start(folder.resolve("shop"), 1, LocalCluster.PATIENT)) {
      save();
      restoreParts();
    }
    assertThat(script("""
        for file in $(find backups -type f); do age -d -i shop.key "$file" > /dev/null || echo "cannot open $file"; done
        age -d -i shop.key backups/backups/*.gz | zcat | grep -c secret-key
        age -d -i shop.key backups/packs/*-000000.pack | grep -ac secret-content
        age -d -i shop.key shop.gz.age | zcat | grep -c secret-key
        grep -rlaE "secret-|$(sha256sum < in/secret-object | cut -c1-16)" backups shop.gz.age
        ls -A tmp backups/drafts | grep partial
        """).lines()).containsExactly("1", "1", "1");
    foundAgain();
  }

  private void save() throws Exception {
    assertThat(script("""
        run backup key shop.key
        mkdir in; echo secret-content > in/secret-object; head -c 9000000 /dev/urandom > in/large
        run files mb s3://secret-bucket --data shop
        run files cp -r in s3://secret-bucket/ --data shop
        run kv put secret-key secret-value --data shop
        run backup create backups/ --data shop
        run backup create backups --data shop --json
        run backup prune backups --keep-last 1
        run backup verify backups
        run backup create shop.gz.age --without files --data shop
        (unset FLOTILLA_BACKUP_KEY_FILE; run backup verify shop.gz.age)
        age-keygen -o other.key 2> /dev/null
        run backup verify shop.gz.age --key-file other.key
        ./flotilla backup create - --without files --data shop --key-file other.key | age -d -i other.key | age -r "$(age-keygen -y shop.key)" | run backup verify -
        """)).containsSubsequence("2 objects", "Removed 1 backup", "is intact", "shop.gz.age has 1 key", "is encrypted", "status 1",
        "another key", "status 1", "standard input is intact");
  }

  private void restoreParts() throws Exception {
    assertThat(script("""
        run backup restore backups --prefix secret- --as old- --data shop
        run kv get old-key --data shop
        run backup restore backups --bucket secret-bucket --as copy --data shop
        run files cp -r s3://copy/ copy --data shop; diff -r in copy && echo equal
        """)).containsSubsequence("1 created", "secret-value", "Restored 2 objects", "equal");
  }

  private void foundAgain() throws Exception {
    int port = LocalCluster.freePorts(8);
    try {
      assertThat(script("""
          run up --detach --nodes 1 --data new --http-port %d --s3-port %d --restore backups --key-file shop.key
          run kv get secret-key --data new
          run files cp -r s3://secret-bucket/ again --data new; diff -r in again && echo equal
          """.formatted(port, port + 4))).containsSubsequence("Restored", "secret-value", "equal").doesNotContain("status");
    } finally {
      script("run down --data new");
    }
  }

  private String script(String lines) throws IOException, InterruptedException {
    return Cli.script(folder, FUNCTIONS + lines).out();
  }
}
