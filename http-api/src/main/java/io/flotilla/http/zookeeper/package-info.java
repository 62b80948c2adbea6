/** The routes under {@code /v1/zookeeper}. They bypass the ACLs of the tree, so all of them need {@code admin}. */
package io.flotilla.http.zookeeper;
