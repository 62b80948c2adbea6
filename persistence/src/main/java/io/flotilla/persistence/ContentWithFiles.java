package io.flotilla.persistence;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Stored content, and the files that belong to it. */
public final class ContentWithFiles implements StoredContent {
  private final StoredContent content;
  private final SnapshotFiles files;

  public ContentWithFiles(StoredContent content, SnapshotFiles files) {
    this.content = content;
    this.files = files;
  }

  @Override
  public long sizeBytes() {
    return content.sizeBytes();
  }

  @Override
  public InputStream open(long offsetBytes) throws IOException {
    return content.open(offsetBytes);
  }

  @Override
  public Optional<SnapshotFiles> files() {
    return Optional.of(files);
  }
}
