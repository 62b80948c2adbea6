/**
 * The commands of operators: groups, nodes, shards, access, upgrades and recovery.
 */
package io.flotilla.cli.admin;
