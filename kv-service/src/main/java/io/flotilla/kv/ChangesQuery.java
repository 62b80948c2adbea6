package io.flotilla.kv;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.codec.RecordCodec;
import java.util.List;
import java.util.SortedMap;

/** Asks a group for changes, on behalf of many watchers. It waits until there is an answer to at least one question. */
public record ChangesQuery(List<Question> questions) implements KvQuery {
  /**
   * Asks for the changes of a topic.
   *
   * @param after only the parts that the group serves, according to the asking node
   * @param skip the number of changes that earlier answers have brought, see {@link Changes#isWhole}
   */
  public record Question(Topic topic, WatchId after, int skip) {}

  /** The answers by the index of their question. Questions without an answer must be asked again. */
  public record Reply(SortedMap<Integer, Answer> answers) {
    public static final RecordCodec<Reply> CODEC = RecordCodec.of(Reply.class);
  }

  /** The answer to a question. It belongs to the question's id, so a late one cannot repeat an event. */
  public sealed interface Answer permits Changes, KvReply.HistoryLost {}

  /**
   * The changes in {@code ranges} up to {@code revision}, in order.
   *
   * @param isWhole false if the last revision has more changes than fit into the message
   * @param ageMillis the group's time from the first of the changes to its latest command
   */
  public record Changes(List<HistoryEntry> entries, List<KeyRange> ranges, long revision, boolean isWhole, long ageMillis) implements Answer {}
}
