package io.flotilla.terminal;

/** A command of {@code flotilla} in another module. The command line finds it with a {@link java.util.ServiceLoader}. */
public interface Subcommand {}
