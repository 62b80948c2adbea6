/** Reads and checks configuration values. All modules use this package, so it is in the lowest one. */
package io.flotilla.settings;
