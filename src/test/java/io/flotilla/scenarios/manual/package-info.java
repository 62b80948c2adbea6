/** Checks the manual's names, links and Java code against the checkout. These tests start no node. */
package io.flotilla.scenarios.manual;
