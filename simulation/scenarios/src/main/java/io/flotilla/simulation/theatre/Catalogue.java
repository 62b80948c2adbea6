package io.flotilla.simulation.theatre;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The scenarios by lab and paper. In {@code catalogue.txt}, a line {@code # Subject} precedes lines {@code ID Sentence}. */
public final class Catalogue {
  private static final String FILE = "catalogue.txt";
  private static final String HEADING = "# ";

  public record Entry(String id, String subject, String sentence) {}

  private Catalogue() {}

  public static List<Entry> entries() {
    List<Entry> entries = new ArrayList<>();
    String subject = "";
    for (String line : text().lines().filter(each -> !each.isEmpty()).toList()) {
      if (line.startsWith(HEADING)) {
        subject = line.substring(HEADING.length());
      } else {
        int space = line.indexOf(' ');
        entries.add(new Entry(line.substring(0, space), subject, line.substring(space + 1)));
      }
    }
    return entries;
  }

  private static String text() {
    try (InputStream file = Catalogue.class.getResourceAsStream(FILE)) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(FILE, e);
    }
  }
}
