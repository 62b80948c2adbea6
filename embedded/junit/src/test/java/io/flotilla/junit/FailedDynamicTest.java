package io.flotilla.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;

/** JUnit reports the failure of a dynamic test neither to its factory nor to the callbacks after that. */
@Tag("slow")
@Tag("clients")
@ExtendWith(FailedDynamicTest.ExpectsFailure.class)
class FailedDynamicTest {
  private static Path folder;

  /** Runs around the extension under test. */
  static final class ExpectsFailure implements InvocationInterceptor {
    @Override
    public void interceptDynamicTest(Invocation<Void> test, DynamicTestInvocationContext dynamic, ExtensionContext context) {
      assertThat(catchThrowable(test::proceed)).hasMessage("expected").hasStackTraceContaining(folder.toString());
    }
  }

  @TestFactory
  @FlotillaTest
  Stream<DynamicTest> theFailureNamesTheFolder(TestCluster cluster) {
    folder = cluster.folder();
    return Stream.of(DynamicTest.dynamicTest("fails", () -> fail("expected")));
  }

  @AfterAll
  static void theFolderIsKept() throws IOException {
    assertThat(folder).isNotEmptyDirectory();
    ClusterInUse.delete(folder);
  }
}
