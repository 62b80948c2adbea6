package io.flotilla.backup.repository;

import java.io.IOException;
import java.util.List;

/**
 * A storage that may keep bytes which {@link #list} does not show: the versions of deleted files, and unfinished uploads.
 * Each method throws {@link Refused} if the store does not allow the call.
 */
public interface BucketStorage extends Storage {
  record Version(String name, String id, Kind kind, long sizeBytes) {
    /** A marker has no bytes, and hides the versions before it. */
    public enum Kind { CURRENT, OLD, MARKER }
  }

  record Upload(String name, String id) {}

  /** The message has the store's reason, such as a retention or a missing permission. */
  final class Refused extends IOException {
    private static final long serialVersionUID = 1L;

    public Refused(IOException cause) {
      super(cause.getMessage(), cause);
    }
  }

  /** The versions of all files below a folder. May be empty if the store keeps no old ones. */
  List<Version> versions(String folder) throws IOException;

  /** The whole of a small version that is not a marker. */
  byte[] bytesOf(Version version) throws IOException;

  /** A missing version is no error. */
  void destroy(Version version) throws IOException;

  /** The unfinished uploads below a folder. */
  List<Upload> uploads(String folder) throws IOException;

  /** A missing upload is no error. */
  void abort(Upload upload) throws IOException;
}
