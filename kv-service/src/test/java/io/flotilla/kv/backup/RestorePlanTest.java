package io.flotilla.kv.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.kv.Key;
import io.flotilla.kv.SavedKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestorePlanTest {
  private static Outline outlineOf(Stream<String> keys) {
    Outline.Builder outline = new Outline.Builder();
    keys.forEach(key -> outline.add(new SavedKey(Key.of(key), new byte[100], 1, 1, 1, Optional.empty())));
    return outline.build("backup", Instant.EPOCH, 1);
  }

  private static Stream<String> numbered(String format, int count) {
    return IntStream.range(0, count).mapToObj(format::formatted);
  }

  /** Each group is on a node of its own. */
  private static Registry withGroups(int count) {
    SortedMap<String, SortedSet<String>> voters = new TreeMap<>(Map.of(Registry.META, new TreeSet<>(Set.of("n1"))));
    SortedMap<String, String> folders = new TreeMap<>();
    for (int i = 1; i <= count; i++) {
      voters.put("g" + i, new TreeSet<>(Set.of("n" + i)));
      folders.put("n" + i, "folder" + i);
    }
    return Registry.EMPTY.apply(new RegistryCommand.Found(voters, folders)).next();
  }

  @ParameterizedTest
  @CsvSource({"1, 1000", "2, 1000", "16, 1000", "16, 100000"})
  void allGroupsGetAboutEqualShares(int groups, int keys) {
    List<Outline.Part> parts = outlineOf(numbered("key/%06d", keys)).parts();
    Map<String, Long> bytes = RestorePlan.of(withGroups(groups), parts).bytesByNode(parts);
    assertThat(bytes).hasSize(groups).allSatisfy(
        (_, share) -> assertThat(share).isCloseTo(Outline.bytesOf(parts) / groups, Percentage.withPercentage(5)));
  }

  @Test
  void keysOfOneUnitStayTogether() {
    assertThat(RestorePlan.of(withGroups(3), outlineOf(numbered("{unit}%04d", 1_000)).parts()).commands()).isEmpty();
  }

  @Test
  void anEmptyBackupNeedsNoChange() {
    assertThat(RestorePlan.of(withGroups(3), outlineOf(Stream.empty()).parts()).commands()).isEmpty();
  }

  @Test
  void shardsThatAreAlreadySplitStay() {
    Registry split = withGroups(3).apply(new RegistryCommand.SplitShard("s1", "m")).next();
    assertThat(RestorePlan.of(split, outlineOf(numbered("key/%04d", 1_000)).parts()).commands()).isEmpty();
  }

  @Test
  void theOutlineStaysSmallWithLongKeys() {
    Outline outline = outlineOf(numbered("x".repeat(4_000) + "%05d", 20_000));
    assertThat(outline.keys()).isEqualTo(20_000);
    assertThat(outline.parts().stream().mapToLong(part -> part.start().length()).sum()).isBetween(100_000L, 300_000L);
  }
}
