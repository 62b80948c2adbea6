package io.flotilla.cli.common;

import static io.flotilla.cli.common.Json.JSON;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;

/** Reads the JSON files that {@code up} writes. */
public final class JsonFile {
  /** The file can be read, but {@code up} has not written this content. */
  public static final class DamagedException extends IOException {
    DamagedException(Path file, String fault, String remedy) {
      super("%s %s. %s".formatted(file, fault, remedy));
    }
  }

  private JsonFile() {}

  /** Empty if the file has no bytes or only zeros. A power cut leaves that of a file which was not synced. */
  static <T> Optional<T> read(Path file, TypeReference<T> type, String remedy) throws IOException {
    byte[] content = Files.readAllBytes(file);
    if (IntStream.range(0, content.length).allMatch(at -> content[at] == 0)) {
      return Optional.empty();
    }
    try {
      return Optional.of(Optional.ofNullable(JSON.readValue(content, type))
          .orElseThrow(() -> new DamagedException(file, "is damaged", remedy)));
    } catch (JacksonException e) {
      int line = e.getLocation() == null ? 1 : Math.max(1, e.getLocation().getLineNr());
      throw new DamagedException(file, "is damaged in line " + line, remedy);
    }
  }
}
