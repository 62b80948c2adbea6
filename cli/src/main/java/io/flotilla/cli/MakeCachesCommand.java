package io.flotilla.cli;

import io.flotilla.work.CommandFailedException;
import picocli.CommandLine.Command;

/** {@code flotilla make-caches}: exists for the help text. The launcher does the work, because it knows the options of each JVM. */
@Command(name = "make-caches", description = "Creates class caches in the installation's folder, so that nodes and commands start faster.")
final class MakeCachesCommand implements Runnable {
  @Override
  public void run() {
    throw new CommandFailedException("make-caches works only through the launcher 'flotilla', and without arguments");
  }
}
