/**
 * The routes that show etcd's keys to the console, and that load them in an import or a restore. etcd's own API has a
 * port of its own.
 */
package io.flotilla.http.etcd;
