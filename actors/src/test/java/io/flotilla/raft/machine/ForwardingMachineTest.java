package io.flotilla.raft.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

class ForwardingMachineTest {
  /** The compiler does not notice a missing method that has a default. */
  @Test
  void itForwardsEachMethodOfAStateMachine() {
    assertThat(ForwardingMachine.class.getMethods()).filteredOn(Method::isDefault).isEmpty();
  }
}
