package io.flotilla.scenarios.zookeeper.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.scenarios.zookeeper.comparison.Line.Reached;
import io.flotilla.scenarios.zookeeper.comparison.Line.SessionId;
import io.flotilla.scenarios.zookeeper.comparison.Line.Time;
import io.flotilla.scenarios.zookeeper.comparison.Line.Written;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The mapping must not hide a wrong zxid, time or owner. */
class TranscriptTest {
  @Test
  void onlyValuesInTheSameOrderAreEqual() {
    List<String> expected = mapped(new Written(10), new Reached(14), new Written(20), new SessionId(7), new SessionId(9));

    assertThat(List.of(
        mapped(new Written(2), new Reached(2), new Written(1), new SessionId(3), new SessionId(4)),
        mapped(new Written(1), new Reached(1), new Written(1), new SessionId(3), new SessionId(4)),
        mapped(new Written(1), new Reached(2), new Written(2), new SessionId(3), new SessionId(4)),
        mapped(new Written(1), new Reached(1), new Written(2), new SessionId(0), new SessionId(4)))).doesNotContain(expected);
    assertThat(mapped(new Written(1), new Reached(1), new Written(2), new SessionId(3), new SessionId(4))).isEqualTo(expected);
  }

  @Test
  void aTimeMustLieInTheTestAndBelongToItsWrite() {
    assertThatThrownBy(() -> mapped(new Time(1, 5))).hasMessageContaining("the times of the writes");
    assertThatThrownBy(() -> mapped(new Time(1, 5), new Time(1, 6))).hasMessageContaining("the time of zxid 1");
  }

  private static List<String> mapped(Object... values) {
    Transcript transcript = new Transcript();
    transcript.add(new Line(0, "answer").add(values));
    return transcript.mapped();
  }
}
