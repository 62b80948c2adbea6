/**
 * The commands of operators: groups, nodes, shards, access and upgrades.
 */
package io.flotilla.cli.admin;
