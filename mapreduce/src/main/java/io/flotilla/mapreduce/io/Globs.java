package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.os.Locales;
import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.PatternSyntaxException;

/** Finds the files that match globs, and their sizes. {@link GlobPattern} has the syntax. Globs match files, but not folders. */
final class Globs {
  private static final String SPECIAL = "*?[{\\";

  private Globs() {}

  /** A file and its current size. */
  record InputFile(String path, long sizeBytes) implements FileSplits.Source {
    @Override
    public InputRange range(long from, long lengthBytes) {
      return new InputRange.FileRange(path, from, lengthBytes);
    }
  }

  /**
   * Returns all matching files, sorted by path and without duplicates.
   *
   * @throws JobRefusedException if a glob is malformed, relative or without a match, or if a file cannot be read
   */
  static List<InputFile> find(List<String> globs, Leftovers leftovers, InputTally tally) throws JobRefusedException {
    Map<String, InputFile> files = new TreeMap<>();
    for (String glob : globs) {
      SortedMap<String, InputFile> found = find(glob, leftovers, tally);
      if (found.isEmpty()) {
        throw JobRefusedException.invalid("no file matches the input \"%s\"%s".formatted(glob, leftovers.hint()));
      }
      found.keySet().forEach(tally::add);
      files.putAll(found);
    }
    return onceEach(files.keySet().stream().map(Path::of).toList()).stream().map(Path::toString).sorted().map(files::get).toList();
  }

  private static SortedMap<String, InputFile> find(String glob, Leftovers leftovers, InputTally tally) throws JobRefusedException {
    if (!glob.startsWith("/")) {
      throw JobRefusedException.invalid("the input \"%s\" must be an absolute path that is the same on all nodes, or kv:PREFIX"
          .formatted(glob));
    }
    Path normal = pathOf(glob); // No path of a walk has doubled slashes, "." or "..".
    return isPlain(normal.toString()) ? single(normal) : walk(normal.toString(), leftovers, tally);
  }

  private static boolean isPlain(String glob) {
    return glob.chars().noneMatch(c -> SPECIAL.indexOf(c) >= 0);
  }

  private static SortedMap<String, InputFile> single(Path path) throws JobRefusedException {
    if (Files.isDirectory(path)) {
      throw JobRefusedException.invalid("the input %s is a folder; name the files in it, as in %s/*".formatted(path, path));
    }
    SortedMap<String, InputFile> found = new TreeMap<>();
    if (Files.exists(path)) {
      add(path, found);
    }
    return found;
  }

  private static SortedMap<String, InputFile> walk(String glob, Leftovers leftovers, InputTally tally) throws JobRefusedException {
    Walk walk = new Walk(glob, patternOf(glob, glob), leftovers, tally);
    Path root = root(glob);
    try {
      if (Files.isDirectory(root)) {
        Files.walkFileTree(root, EnumSet.of(FileVisitOption.FOLLOW_LINKS), depth(glob, root), walk);
      }
    } catch (IOException e) {
      throw JobRefusedException.invalid("the input's folder %s cannot be listed: %s".formatted(root, e));
    }
    SortedMap<String, InputFile> found = new TreeMap<>();
    for (Path path : walk.matches) {
      add(path, found);
    }
    return found;
  }

  /** {@code input} is the glob as the user has written it. */
  static GlobPattern patternOf(String glob, String input) throws JobRefusedException {
    try {
      return GlobPattern.of(glob);
    } catch (PatternSyntaxException e) {
      throw JobRefusedException.invalid("the input \"%s\" is not a valid glob: %s".formatted(input, e.getDescription()));
    }
  }

  /** A link such as {@code latest} leads to a folder that a glob may also reach by its own name. That name is preferred. */
  private static Collection<Path> onceEach(List<Path> files) {
    Map<Path, Path> byPlace = new HashMap<>();
    for (Path file : files.stream().sorted().toList()) {
      InputTally.throwIfCancelled();
      Path place = placeOf(file);
      byPlace.merge(place, file, (first, later) -> later.equals(place) ? later : first);
    }
    return byPlace.values();
  }

  private static Path placeOf(Path file) {
    try {
      return file.getParent().toRealPath().resolve(file.getFileName());
    } catch (IOException _) {
      return file; // The later check reports the error.
    }
  }

  /** Returns the folder above the first name that contains a special character. */
  private static Path root(String glob) throws JobRefusedException {
    int special = 0;
    while (SPECIAL.indexOf(glob.charAt(special)) < 0) {
      special++;
    }
    return pathOf(glob.substring(0, glob.lastIndexOf('/', special) + 1));
  }

  /** Returns how many levels below the root a match can be. */
  private static int depth(String glob, Path root) {
    long names = glob.chars().filter(c -> c == '/').count();
    // With slashes inside braces, the result may be too high. That only makes the search deeper than necessary.
    return glob.contains("**") ? Integer.MAX_VALUE : (int) names - root.getNameCount();
  }

  /** Collects the matches of one glob. */
  private static final class Walk extends SimpleFileVisitor<Path> {
    private final List<Path> matches = new ArrayList<>();
    private final String glob;
    private final GlobPattern pattern;
    private final Leftovers leftovers;
    private final InputTally tally;

    Walk(String glob, GlobPattern pattern, Leftovers leftovers, InputTally tally) {
      this.glob = glob;
      this.pattern = pattern;
      this.leftovers = leftovers;
      this.tally = tally;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
      InputTally.throwIfCancelled();
      return pattern.mayMatchWithin(folder.toString()) ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      InputTally.throwIfCancelled();
      if (!attributes.isDirectory() && pattern.matches(file.toString())) {
        collect(file);
      }
      return FileVisitResult.CONTINUE;
    }

    // If a folder without permission or a broken link matches, the later check reports the error.
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
      boolean hasNothingNew = failure instanceof FileSystemLoopException || failure instanceof NoSuchFileException;
      if (pattern.matches(file.toString())) {
        collect(file);
      } else if (!hasNothingNew && pattern.mayMatchWithin(file.toString()) && !leftovers.ignores(glob, file.toString())) {
        throw failure;
      }
      return FileVisitResult.CONTINUE;
    }

    /** The tally counts leftovers too, because their names are kept. */
    private void collect(Path file) {
      tally.add(file.toString());
      if (!leftovers.ignores(glob, file.toString())) {
        matches.add(file);
      }
    }
  }

  private static void add(Path path, SortedMap<String, InputFile> found) throws JobRefusedException {
    InputTally.throwIfCancelled();
    if (!pathOf(path.toString()).equals(path)) { // A plan keeps the name as text.
      throw JobRefusedException.invalid("the input %s cannot be read: %s".formatted(path, Locales.ruleForNames()));
    }
    try {
      if (!Files.isRegularFile(path)) {
        throw JobRefusedException.invalid("the input %s is not a regular file".formatted(path));
      }
      if (!Files.isReadable(path)) {
        throw JobRefusedException.invalid("the input %s cannot be read: permission denied".formatted(path));
      }
      found.put(path.toString(), new InputFile(path.toString(), Files.size(path)));
    } catch (IOException e) {
      throw JobRefusedException.invalid("the input %s cannot be read: %s".formatted(path, e));
    }
  }

  static Path pathOf(String text) throws JobRefusedException {
    try {
      return Path.of(text).normalize();
    } catch (InvalidPathException e) {
      throw JobRefusedException.invalid("\"%s\" is not a valid path: %s".formatted(text, Locales.ruleForNames()));
    }
  }
}
