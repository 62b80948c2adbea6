/**
 * The command line, {@code ./flotilla}. Start with {@code FlotillaCommand}, which lists the commands. Each command has its own
 * class, in the package of its subject: {@code local}, {@code store}, {@code transfer}, {@code admin}, {@code backup},
 * {@code jobs} or {@code simulate}. {@code common} has what several of them use.
 *
 * <p>Rules: the exit status is 0 for success, 1 for a failure and 2 for wrong usage. Results go to standard output, everything else to
 * standard error.
 */
package io.flotilla.cli;
