/**
 * Curator's recipes while nodes are killed. {@code CuratorTest} kills them, and has one class for each recipe and its checks.
 * {@code Workers} keeps the recipes busy.
 */
package io.flotilla.scenarios.zookeeper.curator;
