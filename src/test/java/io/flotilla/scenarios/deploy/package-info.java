/**
 * Tests the files in {@code deploy/}. {@code Image} and {@code Manifests} only read them. The slow tests run the manual's commands in a
 * {@code Sandbox}, where the scripts of {@code src/test/resources/deploy} stand in for the container engine and the kubelet.
 */
package io.flotilla.scenarios.deploy;
