package io.flotilla.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.sharding.KeyRange;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WatchIdTest {
  private static final Topic TOPIC = Topic.prefix("a");
  private static final WatchId ID = WatchId.of(TOPIC, 5).advance(List.of(new KeyRange("ab", "ac")), 9);

  @Test
  void eachKeyKeepsItsHighestRevisionAndEqualNeighboursAreUnited() {
    assertThat(ID.advance(List.of(TOPIC.range()), 7).parts()).extracting(WatchId.Part::revision).containsExactly(7L, 9L, 7L);
    assertThat(ID.advance(List.of(TOPIC.range()), 9)).isEqualTo(WatchId.of(TOPIC, 9));
  }

  @Test
  void theTextIsValidOnlyWholeAndForItsTopic() {
    assertThat(WatchId.parse(TOPIC, ID.text())).contains(ID);
    assertThat(WatchId.parse(Topic.prefix(""), ID.text())).isEmpty();
    IntStream.range(0, ID.text().length()).forEach(length -> assertThat(WatchId.parse(TOPIC, ID.text().substring(0, length))).isEmpty());
  }

  @Test
  void aPrefixEndsAtTheNextCharacterThatExists() {
    assertThat(Topic.prefix("a" + Character.toString(Character.MAX_CODE_POINT)).range().end()).isEqualTo("b");
    assertThat(Topic.prefix(Character.toString(0xD7FF)).range().end()).isEqualTo(Character.toString(0xE000));
    assertThat(Topic.prefix("").range()).isEqualTo(KeyRange.ALL);
  }
}
