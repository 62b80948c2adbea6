/**
 * Reads etcd's keys for a backup. An import or a restore sends {@code EtcdCommand.ImportStep}s, and needs no class
 * here.
 */
package io.flotilla.etcd.transfer;
