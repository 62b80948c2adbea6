/** Checks the manual's names and links against the checkout. These tests read only text, and start no node. */
package io.flotilla.scenarios.manual;
