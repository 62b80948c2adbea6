package io.flotilla.scenarios.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.scenarios.compatibility.Ledger.Line;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetiredTypesTest {
  private static final String RELEASED = """
      1 kryo 400 Top.Get = 00
      1 record Top.Get(int) = 00
      1 kryo 401 Top.GetAll = 00
      1 constant Top.Order#0 BYTES
      1 codec Top.Order
      1 case Command Top.Get
      """;

  @TempDir
  private Path folder;

  @Test
  void onlyTheLinesThatDescribeARetiredTypeEnd() throws IOException {
    Ledger ledger = ledgerWith("8 retired Top.Get\n8 retired Top.Order");
    assertThat(RetiredTypes.linesInForce(ledger, Set.of("kryo 401 Top.GetAll", "kryo 4000 Other"))).map(Line::subject)
        .containsExactly("kryo 401 Top.GetAll", "codec Top.Order", "case Command Top.Get");
    ledger.verify(List.of(), "");
  }

  @ParameterizedTest
  @CsvSource({
      "Top.Get, kryo 400 Other, This id belonged to a retired message",
      "Top.Get, record Top.Get(long), This type is retired",
      "LogEntry.NoOp, kryo 401 Top.GetAll, This type is stored"})
  void anIdOrANameIsNeverReusedAndAStoredTypeStays(String retired, String today, String refusal) throws IOException {
    Ledger ledger = ledgerWith("8 retired " + retired);
    RetiredTypes.linesInForce(ledger, Set.of(today));
    assertThatThrownBy(() -> ledger.verify(List.of(), "")).hasMessageContaining(refusal);
  }

  private Ledger ledgerWith(String lines) throws IOException {
    return new Ledger(Files.writeString(folder.resolve("formats.txt"), RELEASED + lines));
  }
}
