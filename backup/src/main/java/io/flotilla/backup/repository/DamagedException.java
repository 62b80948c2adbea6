package io.flotilla.backup.repository;

import java.io.IOException;

/** A file of a repository is missing, or does not match its checksum. The message names it. */
public final class DamagedException extends IOException {
  private static final long serialVersionUID = 1L;

  DamagedException(String name, boolean isMissing) {
    super(name + (isMissing ? " is missing" : " is damaged"));
  }
}
