package io.flotilla.zookeeper.tree;

import java.util.List;

/**
 * Consecutive requests of one connection: only writes, or only reads.
 *
 * @param maxAnswerBytes a larger answer becomes an error, because its client would reconnect and ask again forever
 */
public record Run(Attachment attachment, Caller caller, int maxAnswerBytes, List<Operation> operations) {
  public Run {
    operations = List.copyOf(operations);
  }

  /** A request as the client sent it. */
  public record Operation(int opcode, byte[] body) {}
}
