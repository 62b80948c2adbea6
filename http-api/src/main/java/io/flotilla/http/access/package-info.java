/**
 * Who sends a request, and the routes that manage names and tokens. Start at {@link io.flotilla.http.access.Credentials}.
 * {@code Origins} refuses other websites, and {@code AuditLog} records logins, refusals and administrative changes.
 */
package io.flotilla.http.access;
