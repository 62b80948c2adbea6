/** The file store's platform in a real process: a folder, TCP connections with or without TLS, and threads. */
package io.flotilla.files.process;
