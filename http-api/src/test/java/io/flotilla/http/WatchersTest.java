package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;

class WatchersTest {
  @Test
  void aStreamCountsBeforeItStarts() {
    Watchers watchers = new Watchers(1);
    var _ = watchers.stream(Source.never());
    assertThatThrownBy(() -> watchers.stream(Source.never())).isInstanceOf(RefusedException.class);
  }
}
