package io.flotilla.scenarios.jobs;

import io.flotilla.mapreduce.api.Bytes;
import io.flotilla.mapreduce.api.Mapper;
import io.flotilla.mapreduce.api.Reducer;
import java.nio.file.Files;
import java.time.Duration;

/** Copies the lines of each file. Its tasks wait while the folder of marks has a file {@code map} or {@code reduce}. */
public final class Gated extends FileJob {
  @Override
  public Mapper<String, Bytes, String, String> mapper() {
    return (name, content, context) -> {
      awaitOpen("map");
      context.emit(name.substring(name.lastIndexOf('/') + 1), content.toString());
    };
  }

  @Override
  public Reducer<String, String, String, String> reducer() {
    return (name, contents, context) -> {
      context.emit(name, contents.next());
      Files.writeString(marks().resolve("writing"), "");
      awaitOpen("reduce");
    };
  }

  private void awaitOpen(String gate) {
    while (Files.exists(marks().resolve(gate))) {
      Marks.pass(Duration.ofMillis(20));
    }
  }
}
