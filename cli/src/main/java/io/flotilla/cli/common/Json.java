package io.flotilla.cli.common;

import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** The JSON of all commands. */
public final class Json {
  /**
   * One mapper for the process, because creating one takes a noticeable part of a short command's time. Jackson 2's
   * defaults keep the bytes of files and of {@code --json}, and accept a file that lacks a number.
   */
  public static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

  private Json() {}
}
