package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Listing;
import io.flotilla.files.rules.VersionId;
import io.flotilla.s3.wire.Digits;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Target;
import java.util.Arrays;
import java.util.Optional;

/**
 * A request whose signature is right, or a read without one. {@code origin} is the URL of the port, as the client knows
 * it.
 */
record S3Request(String origin, S3Target target, S3Headers headers, RequestAccess access, S3Body body, Reservations memory,
    RefusalReport refusals) {
  /** An entry of a listing is in the heap as a record, as text and as bytes. */
  private static final int BYTES_PER_ENTRY = 4096;

  /** Empty if the parameter is missing. */
  String parameter(String name) {
    return target.query().getOrDefault(name, "");
  }

  Optional<VersionId> versionId() {
    return target.parameter("versionId").map(S3Names::version);
  }

  /** The store for this attempt at a change, with the caller's rights. */
  ObjectStore changing(ObjectStore store) {
    return store.during(Stamps.attemptOf(this)).withAdmin(access.isAdmin());
  }

  /** Only an admin may. Otherwise a stolen key of a writer could destroy what it has written. */
  boolean bypassesGovernance() {
    return access.isAdmin() && headers.get(AcceptedHeaders.BYPASS).filter("true"::equalsIgnoreCase).isPresent();
  }

  /** Like {@link #parameter}, but refuses any value except these. */
  String choice(String name, String... values) {
    String value = parameter(name);
    if (!value.isEmpty() && Arrays.stream(values).noneMatch(value::equalsIgnoreCase)) {
      throw S3Error.INVALID_ARGUMENT.forValue(name, value, String.join(" or ", values));
    }
    return value;
  }

  /** Reads a parameter such as {@code max-keys}, and reserves the memory for such a page. */
  int reservePage(String name, int most) {
    int entries = Math.clamp(target.parameter(name).map(text -> Digits.require(name, text)).orElse((long) most), 0, most);
    memory.reserveDocument((long) BYTES_PER_ENTRY * Math.min(entries, Listing.MAX_ITEMS));
    return entries;
  }
}
