package io.flotilla.files.namespace;

import io.flotilla.codec.Since;
import io.flotilla.files.rules.Traits;
import java.util.Optional;

/** What an upload in parts gives its object, besides the headers. */
@Since(3)
public record UploadTraits(Traits traits, Optional<ChecksumChoice> checksum) {
  public static final UploadTraits NONE = new UploadTraits(Traits.NONE, Optional.empty());

  /** With {@code isComposite}, the object gets a checksum of its parts' checksums, and otherwise one of its bytes. */
  @Since(3)
  public record ChecksumChoice(String algorithm, boolean isComposite) {}
}
