package io.flotilla.mapreduce.engine;

import com.typesafe.config.Config;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.KvClient;
import io.flotilla.mapreduce.io.RecordReader;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.settings.SettingsReader;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;

/** The command line and the environment of a child. */
final class ChildCommand {
  private static final List<Class<?>> MODULES =
      List.of(ChildMain.class, KvClient.class, KeyRange.class, RaftClock.class, SnapshotContent.class, SettingsReader.class);
  private static final Pattern HARMLESS_VARIABLES = Pattern.compile(
      "PATH|HOME|USER|LOGNAME|TMPDIR|TZ|LANG|LANGUAGE|LC_\\w+|LOCPATH|JAVA_HOME|LD_LIBRARY_PATH|PYTHONPATH|VIRTUAL_ENV");
  private static final Pattern PASSWORDS = Pattern.compile("FLOTILLA_.*_TLS_.*PASSWORD");
  private static final String HOSTS_FILE = "jdk.net.hosts.file";
  /** A library within the jar of a Spring Boot application. */
  private static final Pattern NESTED_JAR = Pattern.compile("(?:nested|file):(.+?)(?:/!|!/)(.+\\.jar)!/");

  private ChildCommand() {}

  /** Blocks, because it may have to unpack libraries into {@code files}. */
  static ProcessBuilder of(MapReduceSettings settings, JobFiles files, ProcessGroup group) throws IOException {
    boolean hasJar = files.jar().isPresent();
    List<String> command = new ArrayList<>(group.prefix());
    command.addAll(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx" + (hasJar ? settings.childHeapBytes() : settings.builtInHeapBytes()), "-XX:+UseSerialGC", "-XX:-UsePerfData",
        "-Xlog:disable", "-Xlog:all=warning:stderr", "-XX:+DisplayVMOutputToStderr", // Standard output carries the messages.
        "-Djava.awt.headless=true", "-Djava.io.tmpdir=" + Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath(),
        "--enable-native-access=ALL-UNNAMED", "-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8",
        "-Dslf4j.internal.verbosity=" + (hasJar ? "WARN" : "ERROR")));
    String hosts = System.getProperty(HOSTS_FILE);
    if (hosts != null) { // A reducer fetches from the names that its node resolves.
      command.add("-D%s=%s".formatted(HOSTS_FILE, Path.of(hosts).toAbsolutePath()));
    }
    command.addAll(List.of("-cp", classPath(files), ChildMain.class.getName(), Long.toString(group.tag())));

    ProcessBuilder builder = new ProcessBuilder(command);
    // Jars may depend on any other variable of the node.
    builder.environment().keySet().removeIf(hasJar ? PASSWORDS.asMatchPredicate() : HARMLESS_VARIABLES.asMatchPredicate().negate());
    return builder;
  }

  /** The libraries come after the job's jar, so that a job keeps its own versions of them. */
  private static String classPath(JobFiles files) throws IOException {
    Set<String> entries = new LinkedHashSet<>(locationsOf(MODULES, files));
    files.jar().ifPresent(jar -> entries.add(jar.toString()));
    entries.addAll(locationsOf(List.of(Config.class, Logger.class), files));
    entries.addAll(locationsOf(RecordReader.libraries(), files));
    return String.join(File.pathSeparator, entries);
  }

  private static List<String> locationsOf(List<Class<?>> types, JobFiles files) throws IOException {
    List<String> locations = new ArrayList<>();
    for (Class<?> type : types) {
      locations.add(pathOf(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()), files).toString());
    }
    return locations;
  }

  static Path pathOf(URI location, JobFiles files) throws IOException {
    if (location.getScheme().equals("file")) {
      return Path.of(location);
    }
    Matcher nested = NESTED_JAR.matcher(location.getSchemeSpecificPart());
    if (!nested.matches()) {
      throw new IOException("Flotilla's classes must be in files, not at " + location);
    }
    return files.unpack(Path.of(nested.group(1)), nested.group(2));
  }
}
