package io.flotilla.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ContextLoaderTest {
  @Test
  void onlyALoaderThatLacksTheClassIsReplaced() {
    Supplier<Counter> factory = Counter::new;
    ContextLoader application = new ContextLoader(new ClassLoader(Counter.class.getClassLoader()) {});
    ContextLoader ofPool = new ContextLoader(ClassLoader.getPlatformClassLoader());

    assertThat(application.orThatOf(factory.getClass())).isEqualTo(application);
    assertThat(ofPool.orThatOf(factory.getClass()).loader()).isSameAs(Counter.class.getClassLoader());
    assertThat(new ContextLoader(null).call(ContextLoader::ofCaller)).isEqualTo(ContextLoader.FLOTILLA);
  }
}
