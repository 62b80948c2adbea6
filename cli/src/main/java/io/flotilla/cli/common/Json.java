package io.flotilla.cli.common;

import com.fasterxml.jackson.databind.ObjectMapper;

/** The JSON of all commands. */
public final class Json {
  /** One mapper for the process, because creating one takes a noticeable part of a short command's time. */
  public static final ObjectMapper JSON = new ObjectMapper();

  private Json() {}
}
