package io.flotilla.scenarios.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Installation;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual on n1, which is the only initial node here. */
@Tag("slow")
@Tag("deploy")
class SystemdTest {
  private static final String AFTER_THE_MANUAL = """
      flotilla kv put greeting hello --cacert ca.pem --token-file alice.token

      cp /opt/flotilla/deploy/flotilla-backup.{service,timer} /etc/systemd/system/
      systemd-analyze verify flotilla.service flotilla-backup.service flotilla-backup.timer 2>&1 | sed 's/^/finding: /'
      flotilla backup key /etc/flotilla/backup.key
      install -d -o flotilla /var/lib/backups
      printf 'REPOSITORY=/var/lib/backups/\\nFLOTILLA_ENDPOINT=%s\\nFLOTILLA_ACCESS_TOKEN=%s\\n' "$FLOTILLA_ENDPOINT" "$(cat alice.token)" > /etc/flotilla/backup.env
      echo ReadWritePaths=/var/lib/backups >> /etc/systemd/system/flotilla-backup.service
      systemctl daemon-reload
      systemctl start flotilla-backup
      flotilla backup verify /var/lib/backups --key-file /etc/flotilla/backup.key

      flotilla nodes ok-to-stop n1 --cacert ca.pem --token-file alice.token || echo "ok-to-stop: $?"
      systemctl kill --signal KILL flotilla
      flotilla nodes ready --wait 600 --cacert ca.pem
      echo "after the kill: $(flotilla kv get greeting --cacert ca.pem --token-file alice.token)"
      systemctl stop flotilla
      systemctl show flotilla --property Result

      systemctl set-environment FLOTILLA_PASWORD=x FLOTILLA_HTTP_PORT=none
      systemctl start flotilla
      until journalctl -u flotilla -p err | grep -q 'flotilla node:'; do sleep 1; done
      journalctl -u flotilla -p warning --output cat | sed 's/^/warning: /'
      """;

  @Test
  void theUnitsRunANodeAndItsBackup(@TempDir Path folder) throws Exception {
    try (Sandbox sandbox = new Sandbox(folder)) {
      sandbox.run("cp '%s' .\n".formatted(Installation.ARCHIVE) + Manual.blockWith("/CN=my-ca"));
      Files.writeString(folder.resolve("work/steps"), String.join("\n",
          "trap 'journalctl -u flotilla -u flotilla-backup -n 50' ERR",
          "ip address add 10.0.0.1/32 dev lo",
          "editor() { sed -i 's/,n2=.*\"/\"/' \"$1\"; }",
          Manual.blockWith("tar xf flotilla-"), "cd n1", Manual.blockWith("useradd"),
          "flotilla nodes ready --wait 600 --endpoint https://10.0.0.1:8080 --cacert ca.pem",
          Manual.blockWith("export FLOTILLA_ENDPOINT"), AFTER_THE_MANUAL));

      String output = sandbox.run("\"$SCRIPTS/systemd.sh\" 'bash -e steps'");

      assertThat(output).contains("n1 is needed for writes to", "ok-to-stop: 3", "after the kill: hello", "Result=success")
          .containsPattern("warning: \\d+-.* WARN .* FLOTILLA_PASWORD").containsPattern("warning: flotilla node: .*FLOTILLA_HTTP_PORT")
          .doesNotContainPattern("warning: .* INFO ").doesNotContain("finding: ");
    }
  }
}
