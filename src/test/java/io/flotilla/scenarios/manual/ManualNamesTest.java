package io.flotilla.scenarios.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.build.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Finds the classes, members and settings that the manual names and the source lacks. */
class ManualNamesTest {
  /** The changelog is left out, because it lists what was removed. */
  private static final Pattern PAGE = Pattern.compile("(README|CONTRIBUTING|SECURITY|docs/.*)\\.md");
  /** A name in backticks, which arguments or a value may follow. */
  private static final Pattern QUOTED = Pattern.compile("`@?([\\w.-]+)(?:(?:[(<]| ?=)[^`]*)?`|`[^`]*`");
  /** A setting with its full path also counts in commands and examples. */
  private static final Pattern ASSIGNED = Pattern.compile("(?:\\s|-D)(flotilla\\.[a-z0-9.-]+) ?[={]");
  private static final Pattern TYPE = Pattern.compile("((?:[a-z]\\w*\\.)*)([A-Z][A-Z0-9]*[a-z]\\w*)(?:\\.([\\w.]+))?");
  private static final Pattern MEMBER = Pattern.compile("[a-z]+[A-Z]\\w*|[A-Z]+_[A-Z0-9_]*[A-Z]");
  private static final Pattern PATH = Pattern.compile("[a-z][a-z0-9]*([.-][a-z0-9]+)+");

  /** Names of other projects, examples, and names that the source puts together. */
  private static final Set<String> EXCEPTIONS = Set.of(
      "AOTCompileEagerly", "Tier2ProfileDelayFactor", // the JVM
      "AppendingTransformer", "AsyncAppender", "neverBlock", "EventSourcedBehavior", "TreePMap", // libraries
      "KeepAliveLockProvider", "lockAtLeastFor", "pure-sasl", "url-connection-client",
      "Downgrade", "RangeStream", "digestAlg", "etcdHighCommitDurations", "SessionClosedRequireAuth", // etcd and ZooKeeper
      "CanonicalRequestBytes", "StringToSignBytes", "Language", "strict-origin", // S3 and HTTP
      "etcd.external", "requiredDuringSchedulingIgnoredDuringExecution", "ReadWritePaths", // Kubernetes and systemd
      "tls.issuer.name", "flotilla-metrics", // the Helm chart
      "short-lease", "cluster.json.damaged", "flotilla.client.calls.retries", "flotilla.client.waits.retries",
      "flotilla.mapreduce.folders.0");
  private static final Pattern FOREIGN = Pattern.compile(
      "(hadoop|spark|pekko|spring|micrometer)-.*|(System|zookeeper\\.client)\\..*|.*\\.example\\.com");

  private static SourceNames source;

  @BeforeAll
  static void readSource() throws IOException {
    source = new SourceNames();
  }

  @Test
  void theSourceHasEachNameOfTheManual() throws IOException {
    List<Path> pages = Checkout.files().stream()
        .filter(file -> PAGE.matcher(Checkout.HOME.relativize(file).toString()).matches()).toList();
    List<String> missing = new ArrayList<>();
    for (Path page : pages) {
      missingIn(Files.readString(page)).forEach(name -> missing.add(page.getFileName() + ": " + name));
    }
    assertThat(pages).isNotEmpty();
    assertThat(missing).as("names to correct, or to add to EXCEPTIONS").isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
      "`NodeSettings.from(config)`,       `NodeSettings.SERVICES`",
      "`RaftCore.step`,                   `RaftCore.servicePorts`",
      "`RaftPeer`,                        `RaftPear`",
      "`raft.Elections`,                  `kv.Elections`",
      "`io.flotilla.raft`,                `io.flotilla.paxos`",
      "`commitIndex`,                     `comitIndex`",
      "`flotilla.kv.max-value-size`,      `flotilla.raft.max-value-size`",
      "`raft.stall-timeout = 1s`,         `kv.stall-timeout = 1s`",
      "`stall-timeout`,                   `stalling-timeout`",
      "`FLOTILLA_ETCD_HOST`,              `FLOTILLA_ETCD_HOSTS`",
      "up -Dflotilla.files.enabled=on,    up -Dflotilla.file.enabled=on"})
  void aWrongNameIsFound(String right, String wrong) {
    assertThat(missingIn(right)).isEmpty();
    assertThat(missingIn(wrong)).hasSize(1);
  }

  private static List<String> missingIn(String page) {
    return Stream.concat(QUOTED.matcher(Links.withoutCodeBlocks(page)).results(), ASSIGNED.matcher(page).results())
        .map(found -> found.group(1)).distinct()
        .filter(name -> name != null && !EXCEPTIONS.contains(name) && !FOREIGN.matcher(name).matches())
        .filter(ManualNamesTest::isMissing).toList();
  }

  private static boolean isMissing(String name) {
    Matcher type = TYPE.matcher(name);
    if (type.matches()) {
      List<String> members = type.group(3) == null ? List.of() : List.of(type.group(3).split("\\.", -1));
      return mayBeOurs(type.group(1)) && !source.hasType(type.group(1), type.group(2), members) && !isErrorCode(name);
    }
    if (MEMBER.matcher(name).matches()) {
      return !source.hasWord(name);
    }
    return PATH.matcher(name).matches() && mayBeOurs(name) && !source.hasPath(name);
  }

  /** A name with dots must begin like one of our settings or packages. Others are files, hosts or foreign settings. */
  private static boolean mayBeOurs(String name) {
    int dot = name.indexOf('.');
    return dot < 0 || name.matches("(io\\.)?flotilla\\..*") || source.hasPath("flotilla." + name.substring(0, dot));
  }

  /** The clients of etcd and ZooKeeper print the constants DEADLINE_EXCEEDED and NODEEXISTS like names of classes. */
  private static boolean isErrorCode(String name) {
    String constant = name.replaceAll("(?<=[a-z])(?=[A-Z])", "_").toUpperCase(Locale.ROOT);
    return constant.contains("_") && (source.hasWord(constant) || source.hasWord(constant.replace("_", "")));
  }
}
