package io.flotilla.simulation.linearizability;

/**
 * The specification: one key of the store, with one operation at a time.
 *
 * @param version number of changes since the key was created; 0: the key is absent
 * @param value empty while the key is absent
 */
public record Register(long version, String value) {
  public static final Register ABSENT = new Register(0, "");

  /** The register after the call. */
  public Register after(Call call) {
    return switch (call) {
      case Call.Put put -> new Register(version + 1, put.value());
      case Call.Get _ -> this;
      case Call.Append append -> new Register(version + 1, value + append.suffix());
      case Call.Delete _ -> ABSENT;
      case Call.Cas cas -> cas.version() == version ? new Register(version + 1, cas.value()) : this;
    };
  }

  /** The result of the call. */
  public Outcome.Answered answer(Call call) {
    return switch (call) {
      case Call.Put _, Call.Append _ -> new Outcome.Written(version + 1);
      case Call.Get _ -> version == 0 ? new Outcome.Absent() : new Outcome.Found(value, version);
      case Call.Delete _ -> new Outcome.Deleted(version > 0);
      case Call.Cas cas -> cas.version() == version ? new Outcome.Written(version + 1) : new Outcome.VersionDiffers(version);
    };
  }

  /** Whether the call could have this outcome if it was executed in this state. */
  public boolean allows(Call call, Outcome outcome) {
    return outcome instanceof Outcome.Unknown || outcome.equals(answer(call));
  }
}
