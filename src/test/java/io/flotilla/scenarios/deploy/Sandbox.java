package io.flotilla.scenarios.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.Installation;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Namespaces of their own for networks, mounts and processes. All their processes end with this object, or with the JVM.
 * Scripts run in the unpacked archive. The folder {@code logs} has the output of each container and server.
 */
final class Sandbox implements AutoCloseable {
  static final Path SCRIPTS = Path.of("src/test/resources/deploy").toAbsolutePath();
  private static final long LIMIT_MINUTES = 15;
  private static final List<String> PROGRAMS = List.of("buildah", "catatonit", "dnsmasq", "docker-compose", "etcd", "etcdctl", "helm", "ip",
      "kube-apiserver", "kube-controller-manager", "kubectl", "mmdebstrap", "openssl", "pgrep", "podman", "promtool", "socat", "systemd-nspawn");
  private static final String PATH = String.join(File.pathSeparator, System.getenv("PATH"), "/usr/sbin", "/sbin");
  /** {@code eventually} repeats a command until it succeeds. The clients are Debian's packages, which only its own Python finds. */
  private static final String FUNCTIONS = """
      eventually() { until "$@"; do sleep 1; done; }
      python3() { /usr/bin/python3 "$@"; }
      """;

  private final Path folder;
  private final Process holder;
  private final long firstPid;

  Sandbox(Path folder) throws IOException, InterruptedException {
    this.folder = folder;
    assumeRequirements();
    assertSuccess(finish(inWorkingFolder(List.of("tar", "xf", Installation.ARCHIVE.toString(), "--strip-components=1"))));
    holder = new ProcessBuilder("unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc", "catatonit", "--", "cat").start();
    firstPid = Await.value("the sandbox has started", () -> holder.children().filter(first -> first.children().findAny().isPresent()).findFirst()).pid();
    run("\"$SCRIPTS/sandbox.sh\"");
  }

  private void assumeRequirements() throws IOException, InterruptedException {
    List<String> missing = PROGRAMS.stream().filter(program ->
        Stream.of(PATH.split(File.pathSeparator)).noneMatch(place -> Files.isExecutable(Path.of(place, program)))).toList();
    boolean isRequired = System.getenv().containsKey("FLOTILLA_REQUIRE_DEPLOY");
    assumeTrue(isRequired || missing.isEmpty(), "needs " + String.join(", ", missing));
    assumeTrue(isRequired || finish(inWorkingFolder(List.of("unshare", "--net", "--mount", "--pid", "--fork", "--mount-proc", "true"))).status() == 0,
        "needs root, with the right to create namespaces");
  }

  /** Gives the archive's image this name. The tests share one build of it. */
  void addImage(String name) throws IOException, InterruptedException {
    String content = run("cat deploy/Dockerfile bin/* conf/* lib/*.jar lib/cli/*.jar | cksum | cut -d ' ' -f 1").strip();
    Path saved = Path.of("target/image-%s.tar".formatted(content)).toAbsolutePath();
    synchronized (Sandbox.class) {
      if (!Files.exists(saved)) {
        buildImage(".", "built");
        run("unfinished=$(mktemp '%s.XXXXXX') && podman save built > \"$unfinished\" && mv \"$unfinished\" '%<s'".formatted(saved));
      }
    }
    run("{ podman image exists built || podman load < '%s'; } && podman tag built %s".formatted(saved, name));
  }

  /** Imports the base image. It needs Debian's mirror, so it is made outside the sandbox, and kept in the user's folder of caches. */
  private void importBaseImage() throws IOException, InterruptedException {
    Path base = Path.of(System.getProperty("user.home"), ".cache/flotilla/images/base-%s.tar".formatted(Runtime.version()));
    if (!Files.exists(base)) {
      Files.createDirectories(base.getParent());
      assertSuccess(finish(inWorkingFolder(List.of(SCRIPTS + "/base-image.sh", System.getProperty("java.home"), base.toString()))));
    }
    run("""
        podman import --change ENV=JAVA_HOME=/opt/java/openjdk --change ENV=PATH=/opt/java/openjdk/bin:/usr/local/bin:/usr/sbin:/usr/bin \
          '%s' docker.io/library/eclipse-temurin:25-jre
        """.formatted(base));
  }

  /** Builds the unchanged Dockerfile of the archive in this folder. */
  void buildImage(String archive, String name) throws IOException, InterruptedException {
    importBaseImage();
    run("cd '%s' && BUILDAH_ISOLATION=chroot podman build --pull-never --layers=false --format docker -f deploy/Dockerfile -t %s .".formatted(archive, name));
  }

  /** Runs a script of bash, which must succeed, and returns its output. It has the variables and functions that the manual defines. */
  String run(String script) throws IOException, InterruptedException {
    return assertSuccess(attempt(script));
  }

  Cli.Result attempt(String script) throws IOException, InterruptedException {
    return finish(inWorkingFolder(List.of("nsenter", "--target=" + firstPid, "--net", "--mount", "--pid", "env", "-C", folder + "/work",
        "bash", "-eo", "pipefail", "-c", FUNCTIONS + Manual.definitions() + script)));
  }

  /** The output so far of a container or a server. */
  String log(String name) throws IOException {
    Path log = folder.resolve("logs").resolve(name);
    return Files.exists(log) ? Files.readString(log) : "";
  }

  private ProcessBuilder inWorkingFolder(List<String> command) throws IOException {
    Path work = Files.createDirectories(folder.resolve("work"));
    ProcessBuilder builder = new ProcessBuilder(command).directory(work.toFile()).redirectInput(new File("/dev/null"));
    builder.environment().clear();
    builder.environment().putAll(Map.of("PATH", String.join(File.pathSeparator, SCRIPTS + "/bin", work + "/bin", PATH),
        "HOME", folder.toString(), "JAVA_HOME", System.getProperty("java.home"), "SANDBOX", folder.toString(), "SCRIPTS", SCRIPTS.toString(),
        "CONTAINERS_CONF", "/run/containers.conf", "KUBECONFIG", "/run/kubernetes/config", "AWS_EC2_METADATA_DISABLED", "true",
        "PYTHONDONTWRITEBYTECODE", "1"));
    return builder;
  }

  private Cli.Result finish(ProcessBuilder builder) throws IOException, InterruptedException {
    Path out = Files.createTempFile(folder, "script", ".out");
    Path err = Files.createTempFile(folder, "script", ".err");
    Process process = builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    assertThat(process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)).as("%s ends: %s", builder.command().getLast(), Files.readString(err)).isTrue();
    return new Cli.Result(process.exitValue(), Files.readString(out), Files.readString(err));
  }

  private static String assertSuccess(Cli.Result result) {
    assertThat(result.status()).as("%s", result).isZero();
    return result.out();
  }

  /** Also deletes the images, whose files JUnit would follow one by one. */
  @Override
  public void close() throws IOException {
    holder.getOutputStream().close();
    holder.onExit().join();
    new ProcessBuilder("rm", "-rf", "--one-file-system", "containers", "machine").directory(folder.toFile()).start().onExit().join();
  }
}
