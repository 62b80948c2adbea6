package io.flotilla.cli.files;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Set;

/** The store has refused a request for a reason that a retry does not change. */
final class StoreRefusal extends IOException {
  private static final long serialVersionUID = 1L;
  private static final Set<String> ABOUT_ONE_OBJECT =
      Set.of("NoSuchKey", "PreconditionFailed", "KeyTooLongError", "EntityTooLarge", "InvalidURI");

  private final String code;
  private final boolean wasRepeated;

  StoreRefusal(S3Url url, StoreResponse response, boolean wasRepeated) {
    super(url + ": " + (response.status() == HttpURLConnection.HTTP_PRECON_FAILED
        ? "the object was replaced while it was being copied" : response.problem()));
    this.code = response.code();
    this.wasRepeated = wasRepeated;
  }

  boolean hasCode(String... expected) {
    return List.of(expected).contains(code);
  }

  boolean isAboutMissingTarget() {
    return hasCode("NoSuchKey", "NoSuchVersion", "NoSuchUpload");
  }

  /** S3 has no code for it. The first text is that of AWS and Flotilla, and the second that of MinIO. */
  boolean isAboutLock() {
    return (hasCode("AccessDenied") && getMessage().contains("object lock"))
        || (hasCode("InvalidRequest") && getMessage().contains("WORM protected"));
  }

  /** Whether an earlier attempt may have been applied. */
  boolean wasRepeated() {
    return wasRepeated;
  }

  /** Whether requests for other objects may still succeed. */
  boolean isAboutOneObject() {
    return ABOUT_ONE_OBJECT.contains(code);
  }
}
