package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.ObjectPlace;
import io.flotilla.mapreduce.objects.JobObjects;
import io.flotilla.mapreduce.objects.ObjectException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Gatherers;

/** Finds the objects that match globs, by the rules of {@link Globs}. A key that ends with a slash counts as a folder. */
record ObjectGlobs(JobObjects objects, Leftovers leftovers, InputTally tally) {
  /** Each object costs a query and a read, which mostly wait for other nodes. */
  private static final int CONCURRENT_LOOKUPS = 16;

  /** Returns all matches, sorted by name and without duplicates. */
  List<JobObjects.Layout> find(List<ObjectPlace> globs) throws JobRefusedException, IOException {
    SortedSet<ObjectPlace> places = new TreeSet<>(Comparator.comparing(ObjectPlace::toString));
    for (ObjectPlace glob : globs) {
      List<ObjectPlace> matches = matchesOf(glob);
      if (matches.isEmpty()) {
        throw JobRefusedException.invalid("no object matches the input \"%s\"%s".formatted(glob, leftovers.hint()));
      }
      places.addAll(matches);
    }
    try {
      List<JobObjects.Layout> layouts = new ArrayList<>();
      places.stream().gather(Gatherers.mapConcurrent(CONCURRENT_LOOKUPS, this::layoutOf)).forEachOrdered(layout -> {
        tally.addPieces(layout.extents().size());
        layouts.add(layout);
      });
      return layouts;
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** An object with exactly this name is the only match, even if the name looks like a glob. */
  private List<ObjectPlace> matchesOf(ObjectPlace glob) throws JobRefusedException, ObjectException {
    if (!glob.isFolder() && objects.find(glob).isPresent()) {
      tally.add(glob.toString());
      return List.of(glob);
    }
    if (!glob.beforeWildcards().equals(glob)) {
      GlobPattern pattern = Globs.patternOf("/" + glob.key(), glob.toString());
      return objects.list(glob.beforeWildcards(), place -> isWanted(glob, pattern, place), Integer.MAX_VALUE);
    }
    if (objects.hasObjectsIn(glob)) {
      throw JobRefusedException.invalid("the input %s is a folder; name the objects in it, as in %s".formatted(glob, glob.resolve("*")));
    }
    return List.of();
  }

  private boolean isWanted(ObjectPlace glob, GlobPattern pattern, ObjectPlace place) {
    InputTally.throwIfCancelled();
    if (place.isFolder() || !pattern.matches("/" + place.key())) {
      return false;
    }
    String name = place.toString();
    tally.add(name);
    return !leftovers.ignores(glob.toString(), name);
  }

  private JobObjects.Layout layoutOf(ObjectPlace place) {
    try {
      return objects.layoutOf(place);
    } catch (ObjectException e) {
      throw new UncheckedIOException(e);
    }
  }
}
