package io.flotilla.zookeeper.tree;

import java.util.List;

/**
 * A client's session.
 *
 * @param login that of the connection that has the session
 * @param deadlineMillis the group's time at which it expires. It never moves back
 * @param lastNumber the number of that connection's last request batch of writes, or 0
 * @param lastAnswers what a repetition of that request batch gets. Empty if the tree has forgotten them
 */
record Session(Attachment attachment, TreeCommand.Login login, long deadlineMillis, long lastNumber, List<Answer> lastAnswers) {
  private static final int OVERHEAD_BYTES = 288;

  static Session of(Attachment attachment, TreeCommand.Login login, long deadlineMillis) {
    return new Session(attachment, login, deadlineMillis, 0, List.of());
  }

  long id() {
    return attachment.sessionId();
  }

  Session renewedAt(long timeMillis) {
    return new Session(attachment, login, Math.max(deadlineMillis, timeMillis + login.timeoutMillis()), lastNumber, lastAnswers);
  }

  Session withRun(long number, List<Answer> answers) {
    return new Session(attachment, login, deadlineMillis, number, answers);
  }

  long sizeBytes() {
    return OVERHEAD_BYTES + answerBytes();
  }

  long answerBytes() {
    long bytes = 0;
    for (Answer answer : lastAnswers) {
      bytes += answer.sizeBytes();
    }
    return bytes;
  }
}
