package io.flotilla.files.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.registry.NodeState;
import io.flotilla.files.namespace.Announcement;
import io.flotilla.files.namespace.Chunk;
import io.flotilla.files.namespace.ChunkPort;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RosterTest {
  private static final int SEEDS = 10_000;

  private static Roster.Site site(String node, String zone, long capacityBytes) {
    return new Roster.Site(new Announcement(new ChunkPort(node, "", 1, ""), capacityBytes, false), zone, NodeState.ACTIVE);
  }

  private static List<List<String>> chains(int chainSize, List<Roster.Site> sites) {
    Roster roster = new Roster(new TreeMap<>(sites.stream().collect(Collectors.toMap(Roster.Site::node, site -> site))), chainSize, 9, true);
    return new Random(1).longs(SEEDS).mapToObj(seed -> roster.wanted(new Chunk(1, seed, List.of(), 1, 0, 1))).toList();
  }

  @Test
  void aNodeGetsItsShareOfTheCapacity() {
    List<List<String>> chains = chains(1, List.of(site("n1", "", 100), site("n2", "", 100), site("n3", "", 200)));

    assertThat(Collections.frequency(chains, List.of("n1"))).isBetween(2_300, 2_700);
    assertThat(Collections.frequency(chains, List.of("n3"))).isBetween(4_800, 5_200);
  }

  @Test
  void copiesMoveOnlyToANewNode() {
    List<Roster.Site> six = IntStream.rangeClosed(1, 6).mapToObj(number -> site("n" + number, "", 100)).toList();
    List<List<String>> before = chains(3, six.subList(0, 5));
    List<List<String>> after = chains(3, six);

    List<String> arrivals = IntStream.range(0, SEEDS).boxed()
        .flatMap(i -> after.get(i).stream().filter(node -> !before.get(i).contains(node))).toList();

    assertThat(Set.copyOf(arrivals)).containsExactly("n6");
    assertThat(arrivals).hasSizeBetween(4_800, 5_200);
  }

  @Test
  void aChainUsesAsManyZonesAsPossible() {
    assertThat(chains(3, List.of(site("n1", "a", 100), site("n2", "a", 100), site("n3", "a", 100), site("n4", "b", 1))))
        .allMatch(chain -> chain.size() == 3 && chain.contains("n4"));
  }
}
