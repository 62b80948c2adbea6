package io.flotilla.scenarios.manual;

import io.flotilla.scenarios.build.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The pages whose content is promised to users. A new page belongs to them, unless the index lists it for contributors. */
public final class UsersManual {
  private static final Path DOCS = Checkout.HOME.resolve("docs");
  private static final String CONTRIBUTORS_HEADING = "\n## For contributors\n";

  private UsersManual() {}

  public static List<Path> pages() throws IOException {
    String index = Files.readString(DOCS.resolve("README.md"));
    String forContributors = index.substring(index.indexOf(CONTRIBUTORS_HEADING));
    try (Stream<Path> files = Files.list(DOCS)) {
      Stream<Path> guides = files.filter(file -> file.toString().endsWith(".md"))
          .filter(page -> !forContributors.contains("](" + page.getFileName() + ")"));
      return Stream.concat(Stream.of("README.md", "SECURITY.md").map(Checkout.HOME::resolve), guides).sorted().toList();
    }
  }
}
