/** The port for ZooKeeper's clients on a real node: its limits, its access rules and its four-letter words, mostly through raw sockets. */
package io.flotilla.scenarios.zookeeper.port;
