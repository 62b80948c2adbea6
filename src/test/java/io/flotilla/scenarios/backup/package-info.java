/** Backups of all services, in repositories. */
package io.flotilla.scenarios.backup;
