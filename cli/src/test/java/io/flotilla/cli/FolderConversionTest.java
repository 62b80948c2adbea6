package io.flotilla.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.cluster.registry.Members;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.convert.Conversion;
import io.flotilla.convert.NodeFolder;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Converts a cluster that c516f53 has written. The file README in the archive describes it. */
@Tag("slow")
@Tag("release")
class FolderConversionTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden/cluster-format-1.zip");

  @TempDir
  private Path root;

  private Path cluster;
  private final CapturedCommandLine flotilla = new CapturedCommandLine();

  @BeforeEach
  void unpack() throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(GOLDEN); Stream<Path> files = Files.walk(zip.getPath(""))) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, root.resolve(file.toString()));
      }
    }
    cluster = root.resolve("cluster").toRealPath();
  }

  @Test
  void eachNodeGetsTheKeysOfTheLongestLogAndTheOldFoldersStay() throws IOException {
    Files.writeString(cluster.resolve("n2/node.conf"), "");
    Map<String, Integer> before = filesOf(cluster.resolve("n2"));
    Files.setPosixFilePermissions(cluster.resolve("n2"), PosixFilePermissions.fromString("rwxr-x---"));

    assertThat(upgrade("--data", cluster)).as(flotilla.err()).isZero();

    for (String node : List.of("n1", "n2", "n3")) {
      assertThat(converted(node).answers()).isEqualTo(answers("answers-n1-n3.json"));
    }
    assertThat(filesOf(cluster.resolve("n2.format-1"))).isEqualTo(before);
    assertThat(Files.getPosixFilePermissions(cluster.resolve("n2"))).isEqualTo(PosixFilePermissions.fromString("rwxr-x---"));
    assertThat(cluster.resolve("cluster.json.format-1")).hasSameBinaryContentAs(cluster.resolve("cluster.json"));
    assertThat(flotilla.out()).contains("Dropped the retry sessions", "Dropped the list of jobs",
        "n2.format-1 (not copied to the new folder: node.conf)");

    Map<String, Integer> converted = filesOf(cluster);
    assertThat(upgrade("--data", cluster)).isZero();
    assertThat(upgrade(cluster.resolve("n1"), cluster.resolve("n1.format-1"))).isZero();
    assertThat(flotilla.out()).contains(cluster + " needs no conversion", "n1 needs no conversion");
    assertThat(filesOf(cluster)).isEqualTo(converted);
  }

  @Test
  void aMajorityWithoutTheLeaderHasAllAcknowledgedWrites() throws IOException {
    assertThat(upgrade(cluster.resolve("n3"), cluster.resolve("n2"))).as(flotilla.err()).isZero();

    assertThat(converted("n3").answers()).isEqualTo(answers("answers-n2-n3.json"));
    assertThat(flotilla.out()).contains("flotilla nodes repair n1", "Dropped the group solo");
    assertRefused("already has a later format", "--data", cluster);
  }

  @Test
  void aLostFolderIsWrittenFromTheOthersAndTheGroupsKeepTheirMembers() throws IOException {
    Files.move(cluster.resolve("n2"), root.resolve("lost"));

    assertThat(upgrade("--data", cluster)).as(flotilla.err()).isZero();

    ConvertedFolder n2 = converted("n2");
    assertThat(n2.answers()).isEqualTo(answers("answers-n1-n3.json"));
    Registry registry = n2.registry();
    assertThat(registry.groups()).containsOnlyKeys("meta", "g1", "g2", "solo");
    assertThat(registry.groups().get("solo").desired()).isEqualTo(Members.of(List.of("n1"), List.of("n2")));
    assertThat(registry.groups().get("solo").pinned()).isTrue();
    assertThat(registry.groups().get("g1").pinned()).isFalse();
    assertThat(registry.nodes().get("n2").address()).isEqualTo("127.0.0.1:33411");
  }

  @Test
  void aMinorityIsRefused() throws IOException {
    assertRefused("too few folders: g1 needs the data of a majority of [n1, n2, n3]", cluster.resolve("n1"));
  }

  @Test
  void aFolderInUseIsRefused() throws IOException {
    Map<String, Integer> before = filesOf(root);
    try (FileChannel file = FileChannel.open(cluster.resolve("n3/LOCK"), StandardOpenOption.WRITE); FileLock _ = file.lock()) {
      assertThat(upgrade("--data", cluster)).isEqualTo(1);
    }
    assertThat(flotilla.err()).contains("n3 is in use by a node (pid 14630)", "flotilla down");
    assertThat(filesOf(root)).isEqualTo(before);
  }

  @Test
  void aFolderOfAnotherClusterIsRefused() throws IOException {
    Path replicas = cluster.resolve("n3/replicas");
    Files.writeString(replicas, Files.readString(replicas).replaceFirst("[-0-9a-f]{36}", "another-folder"));

    assertRefused("belong to different clusters", "--data", cluster);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb/000013.sst", "rocksdb/000009.log", "rocksdb/MANIFEST-000010", "rocksdb/CURRENT", "replicas"})
  void aDamagedFileIsRefused(String name) throws IOException {
    Path file = cluster.resolve("n2").resolve(name);
    byte[] bytes = Files.readAllBytes(file);
    bytes[10] ^= 1;
    Files.write(file, bytes);

    assertRefused(cluster.resolve("n2") + " cannot be read", "--data", cluster);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n2.format-1", "n2.converting"})
  void aFolderOfTheUserIsNeverReplaced(String name) throws IOException {
    Files.writeString(Files.createDirectory(cluster.resolve(name)).resolve("notes.txt"), "mine");

    assertRefused(name + " is in the way", "--data", cluster);
  }

  @Test
  void aPathWithoutDataIsRefused() throws IOException {
    assertRefused("there is no folder", cluster.resolve("n1"), cluster.resolve("n2"), cluster.resolve("n7"));
    assertRefused("is not a data folder", root);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Reading the keys", "Writing the folder of n2"})
  void anInterruptLeavesEverythingAsItWas(String step) throws IOException {
    Map<String, Integer> before = filesOf(root);
    List<NodeFolder> folders = List.of(NodeFolder.named(cluster.resolve("n1")), NodeFolder.named(cluster.resolve("n2")));

    assertThatThrownBy(() -> Conversion.run(folders, line -> {
      if (line.startsWith(step)) {
        Thread.currentThread().interrupt();
      }
    })).isInstanceOf(IOException.class);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(filesOf(root)).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"up", "status", "down"})
  void theCommandsOfALocalClusterNameTheRemedy(String command) {
    assertThat(flotilla.run(command, "--data", cluster.toString())).isEqualTo(command.equals("down") ? 0 : 1);

    assertThat(flotilla.err()).contains("flotilla upgrade --data " + cluster).doesNotContain("Exception");
  }

  private void assertRefused(String message, Object... arguments) throws IOException {
    Map<String, Integer> before = filesOf(root);

    assertThat(upgrade(arguments)).isEqualTo(1);

    assertThat(flotilla.err()).contains(message).doesNotContain("Exception");
    assertThat(filesOf(root)).isEqualTo(before);
  }

  private int upgrade(Object... arguments) {
    return flotilla.run(Stream.concat(Stream.of("upgrade"), Stream.of(arguments).map(Object::toString)).toArray(String[]::new));
  }

  private ConvertedFolder converted(String node) throws IOException {
    return ConvertedFolder.read(cluster.resolve(node), node);
  }

  private JsonNode answers(String name) throws IOException {
    return new ObjectMapper().readTree(root.resolve(name).toFile());
  }

  /** A hash of the content of each file, by relative path. */
  private static Map<String, Integer> filesOf(Path folder) throws IOException {
    Map<String, Integer> hashes = new TreeMap<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.toList()) {
        hashes.put(folder.relativize(file).toString(), Files.isDirectory(file) ? 0 : Arrays.hashCode(Files.readAllBytes(file)));
      }
    }
    return hashes;
  }
}
