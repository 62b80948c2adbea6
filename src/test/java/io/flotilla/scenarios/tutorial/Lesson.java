package io.flotilla.scenarios.tutorial;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.testkit.TestGroup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test its own actor system and its own folder for the journal. */
abstract class Lesson {
  static final Duration PATIENCE = Duration.ofSeconds(60);

  ActorTestKit testKit;

  @BeforeEach
  void createKit(@TempDir Path folder) {
    testKit = ActorTestKit.create(TestGroup.config(folder));
  }

  @AfterEach
  void shutDownKit() {
    testKit.shutdownTestKit();
  }

  /** Repeats an assertion until it holds. */
  void eventually(Supplier<?> assertion) {
    testKit.createTestProbe().awaitAssert(PATIENCE, assertion::get);
  }

  static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }
}
