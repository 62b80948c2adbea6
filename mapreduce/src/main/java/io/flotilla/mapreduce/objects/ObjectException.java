package io.flotilla.mapreduce.objects;

import io.flotilla.mapreduce.job.ObjectPlace;
import java.io.IOException;

/** A call of the file store has failed. The message is for users, and names the object. */
public final class ObjectException extends IOException {
  private static final long serialVersionUID = 1L;

  private final boolean isLasting;

  public ObjectException(String message, boolean isLasting) {
    super(message);
    this.isLasting = isLasting;
  }

  public static ObjectException changed(ObjectPlace place) {
    return new ObjectException("%s was replaced or deleted while the job ran".formatted(place), true);
  }

  /** Whether another attempt would fail too. */
  public boolean isLasting() {
    return isLasting;
  }
}
