package io.flotilla.scenarios.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.codec.Level;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A rule of the architecture: only state machines and {@code cluster.upgrade} name a level below the floor. It reads the sources, because the
 * compiler copies a constant's value into each class that uses it.
 */
class LevelFloorTest {
  /** They replay old logs. The simulation also plays old programs. */
  private static final Pattern MAY_NAME_ANY_LEVEL = Pattern.compile(
      "(cluster.upgrade|raft.machine|kv.store|files.namespace|etcd.store|zookeeper.tree|simulation)\\..*"
          + "|cluster.registry.RegistryStateMachine"
          + "|cluster.machines.(CopiedMachine|SessionMachine|MachineSessions|MachineCheck|MachineCommand|MachineHeader)");

  private static final Map<String, String> EXCEPTIONS = Map.of(
      "codec.SealedForm", "a record without @Since has the first level",
      "persistence.DataDirectory", "a new folder begins at the first level, because it may join an old cluster",
      "persistence.FormatFile", "the first folders do not name their creator",
      "cluster.registry.GroupKinds", "each log begins at its group's first level",
      "cluster.host.NodeGate", "a node of level 1 learns its cluster's id from the registry, which needs an election without ids",
      "cluster.host.Registration", "the raise needs the addresses of all nodes, so they register at any level",
      "cluster.recovery.RecoveryAdmin", "the registry of level 1 cannot record a recovery");

  private static final String BELOW_FLOOR = "[1-" + (Level.FLOOR - 1) + "]\\b";
  private static final Pattern COMMENTS_AND_SINCE = Pattern.compile("(?s)/\\*.*?\\*/|//[^\n]*|@Since\\([^)]*\\)");
  private static final Pattern LOW_CONSTANT = Pattern.compile("\\bint (\\w*LEVEL\\w*) = " + BELOW_FLOOR);
  private static final Pattern LOW_LEVEL = Pattern.compile(String.join("|", "Level\\.FIRST\\b", "Level\\.(FLOOR|HIGHEST) -", LOW_CONSTANT.pattern(),
      "[lL]evel\\w*(\\(\\)|\\.get\\w*\\(\\))? ([<>]=?|[=!]=) " + BELOW_FLOOR, "\\bsince\\(" + BELOW_FLOOR));

  @Test
  void noOtherCodeNamesALevelBelowTheFloor() throws IOException {
    Map<String, String> sources = sources();
    List<String> lowConstants = new ArrayList<>();
    sources.forEach((name, code) -> LOW_CONSTANT.matcher(code).results()
        .forEach(constant -> typesIn(code).forEach(type -> lowConstants.add(type + "." + constant.group(1)))));

    Stream<String> naming = sources.keySet().stream().filter(name -> !MAY_NAME_ANY_LEVEL.matcher(name).matches())
        .filter(name -> LOW_LEVEL.matcher(sources.get(name)).find() || lowConstants.stream().anyMatch(sources.get(name)::contains));

    assertThat(naming).as("LevelGuard holds each request until its group has level %d", Level.FLOOR)
        .containsExactlyInAnyOrderElementsOf(EXCEPTIONS.keySet());
  }

  @ParameterizedTest
  @CsvSource({"node.folderLevel() < 3, true", "level.getAsInt() >= 5, true", "int LEVEL_OF_ROWS = 2;, true", "level > Level.FIRST, true",
      "Target.since(5, true", "level < Level.FLOOR - 1, true", "level < Level.FLOOR, false", "int LEVEL = 12;, false"})
  void theRuleKnowsEachWayToNameALevel(String code, boolean isLow) {
    assertThat(LOW_LEVEL.matcher(code).find()).isEqualTo(isLow);
  }

  private static Stream<String> typesIn(String code) {
    return Pattern.compile("\\b(?:class|interface|record) (\\w+)").matcher(code).results().map(type -> type.group(1));
  }

  /** By the name of the class, without {@code io.flotilla}. */
  private static Map<String, String> sources() throws IOException {
    Map<String, String> sources = new TreeMap<>();
    for (Path target : Modules.targets()) {
      Path root = target.resolveSibling("src/main/java/io/flotilla");
      for (Path file : Modules.filesBelow(root, ".java")) {
        String name = root.relativize(file).toString().replace(".java", "").replace('/', '.');
        sources.put(name, COMMENTS_AND_SINCE.matcher(Files.readString(file)).replaceAll(""));
      }
    }
    return sources;
  }
}
