package io.flotilla.cli;

import io.flotilla.os.StandardStreams;

/** The main class of {@code ./flotilla}. */
public final class Main {
  private Main() {}

  public static void main(String[] args) {
    // Otherwise the JDK's client drops the password of HTTPS_PROXY. It reads this property once, when it is loaded.
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    System.exit(StandardStreams.run(args, checked -> FlotillaCommand.commandLineFor(checked).execute(checked)));
  }
}
