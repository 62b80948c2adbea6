package io.flotilla.zookeeper.tree;

import java.util.List;

/**
 * Consecutive requests of one connection.
 *
 * @param maxAnswerBytes a larger answer becomes an error, because it would not fit into a message or into memory
 */
public record Run(Attachment attachment, Caller caller, int maxAnswerBytes, List<Operation> operations) {
  public Run {
    operations = List.copyOf(operations);
  }

  /** Only the first request, with another limit for its answer. */
  public Run first(int limitBytes) {
    return new Run(attachment, caller, limitBytes, operations.subList(0, 1));
  }

  /** A request as the client sent it. */
  public record Operation(int opcode, byte[] body) {}
}
