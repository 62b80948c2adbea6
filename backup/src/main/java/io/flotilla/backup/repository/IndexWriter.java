package io.flotilla.backup.repository;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashSet;
import java.util.Set;

/** Writes the {@link SliceIndex} of a new backup, and notes its packs. */
public final class IndexWriter implements Closeable {
  private final OutputStream out;
  private final Set<Pack> packs = new HashSet<>();

  public IndexWriter(LocalFile draft) throws IOException {
    out = draft.write();
  }

  /** Slices must come in the order of their places. */
  public void add(StoredSlice slice) throws IOException {
    out.write(slice.toBytes());
    packs.add(slice.pack());
  }

  public Set<Pack> packs() {
    return Set.copyOf(packs);
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
