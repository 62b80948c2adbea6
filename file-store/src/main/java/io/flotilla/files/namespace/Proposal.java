package io.flotilla.files.namespace;

import io.flotilla.codec.RecordCodec;

/**
 * An entry of the namespace's log: a command with the times that its sender has chosen.
 *
 * @param holdMillis how long the chunks and pieces that the command opens, pins or leaves without a name are kept
 * @param wallMillis the time of day, only for what clients see
 */
public record Proposal(long holdMillis, long wallMillis, NamespaceCommand command) {
  public static final RecordCodec<Proposal> CODEC = RecordCodec.of(Proposal.class);
}
