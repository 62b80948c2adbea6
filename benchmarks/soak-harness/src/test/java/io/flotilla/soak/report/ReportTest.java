package io.flotilla.soak.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.soak.check.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportTest {
  @TempDir
  private Path folder;

  @Test
  void anUndecidedCheckIsNoPassAndItsTextStaysText() throws IOException {
    List<Finding> findings = List.of(Finding.passed("one", "fine"), Finding.undecided("two", "<script>100 %</script>"));

    Report.write(new Run("a method", findings, List.of(), Map.of(), List.of()), folder);

    assertThat(folder.resolve("report.html")).content()
        .contains("<title>Flotilla's soak has failed</title>", "&lt;script&gt;100 %", "<svg").doesNotContain("<script>");
  }
}
