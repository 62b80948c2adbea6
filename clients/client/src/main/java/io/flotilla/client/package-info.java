/** The client for Java 17. */
package io.flotilla.client;
