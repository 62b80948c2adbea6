/**
 * Support for commands in a terminal: {@link io.flotilla.terminal.Terminal} (whether there is one, and its width) and
 * {@link io.flotilla.terminal.Interruption} (Ctrl-C). {@link io.flotilla.terminal.NodeUrl} and
 * {@link io.flotilla.terminal.EndpointVariable} read the nodes that a user names.
 */
package io.flotilla.terminal;
