package io.flotilla.backup.repository;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Finds the slices that a repository already has. It goes through sorted lists once, so the questions must come in
 * order.
 */
public final class KnownSlices {
  /** A sorted list of slices. */
  interface Source {
    /** Empty at the end. */
    List<StoredSlice> nextPage() throws IOException;
  }

  private static final class Cursor {
    private final Source source;
    private final Deque<StoredSlice> page = new ArrayDeque<>();
    private boolean hasEnded;

    Cursor(Source source) {
      this.source = source;
    }

    Optional<StoredSlice> advanceTo(Slice wanted) throws IOException {
      while (!hasEnded && (page.isEmpty() || Slice.BY_PLACE.compare(page.getFirst().piece(), wanted.piece()) < 0)) {
        page.pollFirst();
        hasEnded = page.isEmpty() && !page.addAll(source.nextPage());
      }
      return Optional.ofNullable(page.peekFirst()).filter(stored -> stored.slice().equals(wanted));
    }
  }

  private final List<Cursor> cursors;

  KnownSlices(List<Source> sources) {
    cursors = sources.stream().map(Cursor::new).toList();
  }

  /** All copies of the slice. */
  public List<StoredSlice> copiesOf(Slice slice) throws IOException {
    List<StoredSlice> copies = new ArrayList<>();
    for (Cursor cursor : cursors) {
      cursor.advanceTo(slice).filter(found -> copies.stream().noneMatch(other -> other.pack().equals(found.pack())))
          .ifPresent(copies::add);
    }
    return copies;
  }
}
