/**
 * The options of {@code flotilla simulate}, which needs no nodes. The module {@code cli/simulator} has the
 * {@link io.flotilla.cli.simulate.Simulator}. So the other commands, the help and the completion work before the scenarios are built.
 */
package io.flotilla.cli.simulate;
