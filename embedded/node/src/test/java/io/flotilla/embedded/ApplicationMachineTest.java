package io.flotilla.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.StateParts;
import io.flotilla.raft.machine.StateView;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ApplicationMachineTest {
  @Test
  void eachStepOfACheckHasTheApplicationsClassLoader() {
    ClassLoader application = new ClassLoader(getClass().getClassLoader()) {};
    List<ClassLoader> seen = new ArrayList<>();
    Runnable note = () -> seen.add(Thread.currentThread().getContextClassLoader());
    Object offering = Proxy.newProxyInstance(application, new Class<?>[] {StateMachine.class}, (_, _, arguments) -> {
      note.run();
      StateParts parts = ((StateParts) arguments[0]).within("inner");
      parts.add("state", _ -> note.run());
      parts.afterwards(note);
      return null;
    });
    StateMachine machine =
        new ApplicationMachine("m", () -> (StateMachine) offering, new ContextLoader(application), new MachineFailures());

    assertThat(StateView.hashesOf(machine)).containsOnlyKeys("inner/state");
    assertThat(seen).containsExactly(application, application, application);
  }
}
