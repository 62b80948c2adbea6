/** The file store on real nodes, through unmodified S3 clients. {@code FilesCluster} starts the nodes and creates clients. */
package io.flotilla.scenarios.files;
