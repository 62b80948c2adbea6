package io.flotilla.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation")
class LawBrokenTest {
  @Test
  void aBrokenLawIsCaughtUnderBothNames() {
    assertThatThrownBy(() -> LawBroken.require(false, "Counting", "%d is wrong", 7))
        .isInstanceOf(io.flotilla.simulation.law.LawBroken.class).hasMessage("Counting: 7 is wrong")
        .isInstanceOfSatisfying(LawBroken.class, broken -> assertThat(broken.law()).isEqualTo("Counting"));
  }
}
