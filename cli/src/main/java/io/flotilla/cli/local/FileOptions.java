package io.flotilla.cli.local;

import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.cli.common.NodeConfig;
import io.flotilla.node.NodeMain;
import io.flotilla.s3.S3Settings;
import io.flotilla.settings.SettingsReader;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options of {@code up} for the file store. They become settings, which the plan remembers like any others. */
final class FileOptions {
  private static final String ENABLED = "flotilla.files.enabled";
  private static final int MAX_PORT = SettingsReader.MAX_PORT - UpCommand.MAX_NODES;
  @Option(names = "--files", description = "also store files and serve S3 clients, now and at each later start")
  private boolean files;

  @Option(names = "--s3-port", paramLabel = "PORT",
      description = "like --files, with this port for the first node and the next ports for the others "
          + "(default: as before in DIR, otherwise 9000)")
  private Integer port;

  void validate(CommandLine commandLine, Map<String, String> settings) {
    if ("0".equals(settings.get(NodeConfig.S3_PORT))) {
      throw new ParameterException(commandLine, "-D%s=0: 'up' must know the port; use --s3-port".formatted(NodeConfig.S3_PORT));
    }
    if (port != null && (port < 1 || port > MAX_PORT)) {
      throw new ParameterException(commandLine, "--s3-port = %d: must be from 1 to %d".formatted(port, MAX_PORT));
    }
  }

  void turnOn() {
    files = true;
  }

  /** Adds only what is new, so that a repeated command does not speak of a restart. */
  void addTo(Map<String, String> settings, Optional<ClusterPlan> before) {
    Map<String, String> saved = before.map(ClusterPlan::settings).orElse(Map.of());
    if (port != null && !port.toString().equals(saved.get(NodeConfig.S3_PORT))) {
      settings.put(NodeConfig.S3_PORT, port.toString());
    }
    if ((files || port != null) && before.filter(FileOptions::areOn).isEmpty()) {
      settings.put(ENABLED, "on");
    }
  }

  /** Whether this command names the file store, and does not only continue with it. */
  boolean areAskedFor(Map<String, String> settings) {
    return files || port != null || settings.containsKey(ENABLED);
  }

  static boolean areOn(ClusterPlan plan) {
    return plan.settings().containsKey(ENABLED) && S3Settings.isOn(NodeMain.setting(ENABLED, plan.settings().get(ENABLED)));
  }
}
