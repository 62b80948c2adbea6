package io.flotilla.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The build runs this module's tests with JUnit 5, and again with JUnit 6. Otherwise a wrong class path could pass unnoticed. */
@Tag("slow")
@Tag("clients")
class JUnitVersionTest {
  @Test
  void theTestsRunWithTheVersionThatTheBuildHasChosen() {
    assertThat(Test.class.getPackage().getImplementationVersion()).startsWith(System.getProperty("junit.version", "5."));
  }
}
