/**
 * What several commands use. {@code Endpoints} sends their HTTP requests, like any other client. The files of a local cluster are
 * {@code ClusterPlan} (its nodes and their ports), {@code NodesFile} (the running nodes) and {@code NodeConfig}.
 */
package io.flotilla.cli.common;
