package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleFileTest {
  @ParameterizedTest
  @CsvSource({"/, text/html, <title>Flotilla", "/console/uplot.js, text/javascript, uPlot as default",
      "/console/uplot.css, text/css, .uplot"})
  void theConsoleAndItsChartLibraryAreServed(String path, String type, String part) {
    ConsoleFile file = ConsoleFile.at(path).orElseThrow();

    assertThat(file.contentType()).startsWith(type);
    assertThat(file.content()).asString(StandardCharsets.UTF_8).contains(part);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/console/missing.js", "/console/../logback.xml", "/META-INF/maven/org.webjars.npm/uplot/pom.properties"})
  void otherResourcesAreNot(String path) {
    assertThat(ConsoleFile.at(path)).isEmpty();
  }
}
