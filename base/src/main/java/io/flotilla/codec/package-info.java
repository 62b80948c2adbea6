/**
 * Encodes records as bytes, for messages, commands and files. Start with {@link io.flotilla.codec.RecordCodec}. This package depends only on the
 * JDK, because it is on the class path of users' jobs.
 */
package io.flotilla.codec;
