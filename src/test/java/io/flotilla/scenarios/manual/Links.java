package io.flotilla.scenarios.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the links between Markdown files. Links to other hosts are not followed. */
public final class Links {
  private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#\\s]*)(?:#([^)\\s]*))?\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");

  private Links() {}

  /** The links in this folder and below it whose file or heading does not exist. */
  public static List<String> brokenIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return brokenIn(folder, files.toList());
    }
  }

  /** The same for only these files of the folder. */
  static List<String> brokenIn(Path folder, List<Path> files) throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path page : files.stream().filter(file -> file.toString().endsWith(".md")).toList()) {
      for (MatchResult link : LINK.matcher(withoutCodeBlocks(Files.readString(page))).results().toList()) {
        if (!works(page, link)) {
          broken.add(folder.relativize(page) + ": " + link.group());
        }
      }
    }
    return broken;
  }

  private static boolean works(Path page, MatchResult link) throws IOException {
    Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
    return Files.exists(target) && (link.group(2) == null || anchorsOf(target).contains(link.group(2)));
  }

  private static List<String> anchorsOf(Path page) throws IOException {
    return HEADING.matcher(withoutCodeBlocks(Files.readString(page))).results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-')).toList();
  }

  static String withoutCodeBlocks(String page) {
    return page.replaceAll("(?s)```.*?```", "");
  }
}
