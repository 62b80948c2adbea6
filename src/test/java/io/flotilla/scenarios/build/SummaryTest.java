package io.flotilla.scenarios.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SummaryTest {
  private static final Instant START = Instant.parse("2020-01-01T00:00:00Z");
  private static final TestReports NO_SKIPS = new TestReports(7, new TreeMap<>());
  private static final String REPORT = """
      <testsuite>
        <testcase name="a"/>
        <testcase name="b"><skipped type="org.opentest4j.TestAbortedException"><![CDATA[org.opentest4j.TestAbortedException: Assumption failed: needs eslint
          at LintTest.lint]]></skipped></testcase>
        <testcase name="c"><skipped message="needs git"/></testcase>
      </testsuite>""";

  @Test
  void itCountsTheSkippedTestsOfThisBuildByTheirReason(@TempDir Path target) throws IOException {
    Path reports = Files.createDirectory(target.resolve("surefire-reports"));
    Files.writeString(reports.resolve("TEST-First.xml"), REPORT);
    Files.writeString(reports.resolve("TEST-Second.xml"), REPORT.replace("needs git", "needs eslint"));
    Files.setLastModifiedTime(Files.writeString(reports.resolve("TEST-Earlier.xml"), REPORT), FileTime.from(START.minusSeconds(1)));

    Summary summary = new Summary(true, true, List.of(), TestReports.writtenSince(START, List.of(target)));

    assertThat(summary.lines()).containsExactly("Tests that have run: 2", "Skipped 3 tests: needs eslint", "Skipped 1 test: needs git");
  }

  @Test
  void itNamesTheTiersAndAreasThatHaveNotRun() {
    assertThat(new Summary(false, false, List.of(), NO_SKIPS).lines()).anyMatch(line -> line.endsWith("Run: mvn verify"));
    assertThat(new Summary(true, false, List.of(), NO_SKIPS).lines()).hasSize(2).last().asString().contains(Areas.ALL);
    assertThat(new Summary(true, true, List.of("files"), NO_SKIPS).lines()).last().asString().contains("jobs").doesNotContain("files");
  }

  @Test
  void aChoiceThatRunsNothingIsAMistake() {
    assertThat(new Summary(true, true, List.of("files", "jobs"), NO_SKIPS).mistake()).isEmpty();
    assertThat(new Summary(true, true, List.of("files", "flies"), NO_SKIPS).mistake()).get().asString().contains("'flies'");
    assertThat(new Summary(true, false, List.of("files"), NO_SKIPS).mistake()).get().asString().contains("-Pfull");
    assertThat(new Summary(false, true, List.of("files"), NO_SKIPS).mistake()).get().asString().contains("mvn verify");
  }
}
