/**
 * Tests the files in {@code deploy/} without a container engine. {@code Image} and {@code Manifests} read them, and a
 * {@code Container} runs their commands and variables with the unpacked archive, on a loopback address of its own.
 */
package io.flotilla.scenarios.deploy;
