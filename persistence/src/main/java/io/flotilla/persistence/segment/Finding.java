package io.flotilla.persistence.segment;

/** What the start can find in the segments, and its verdict. A crash causes no finding that is {@link Verdict#REFUSE}d. */
enum Finding {
  MISSING_FILE(Verdict.REFUSE, "the file is missing"),
  UNREADABLE_FILE(Verdict.REFUSE, "the file cannot be read"),
  SHORT_FILE(Verdict.REFUSE, "the file ends at byte %d, before writes that were durable"),
  /** Also a file with another salt, whose first frame does not fit. */
  BAD_FRAME_IN_SEALED_SEGMENT(Verdict.REFUSE, "the frame at byte %d is damaged"),
  BAD_FRAME_BEFORE_MARK(Verdict.REFUSE, "the frame at byte %d was written completely, but is damaged"),
  /** Frames of the same sync prove nothing, because the disk may write them in any order. */
  BAD_FRAME_BEFORE_LATER_SYNC(Verdict.REFUSE, "the frame at byte %d is damaged, and later writes follow it"),
  MISSING_PREDECESSOR(Verdict.REFUSE, "the frame at byte %d follows an event that is neither stored nor deleted"),
  /** The database is an older copy. The segments that it does not list would be deleted. */
  MARK_OF_UNLISTED_SEGMENT(Verdict.REFUSE, "the folder has later segments than the database lists"),
  /** An empty database would hide all data, and its segments would replace these. */
  SEGMENT_WITHOUT_DATABASE(Verdict.REFUSE) {
    @Override
    String describe(String place, long offset) {
      return ("The log has the file %s, but its database in rocksdb/ is missing. If that disk is not mounted, mount it. If the database is lost, "
          + "move all files out of journal/, start the node, and repair it with 'flotilla nodes repair'").formatted(place);
    }
  },

  /** Zeros, half a frame, or an earlier use of the file. The segment is sealed before it. */
  BYTES_AFTER_LAST_FRAME(Verdict.IGNORE),
  BAD_MARK(Verdict.IGNORE),
  /** A deleted event, or one whose move was interrupted. The lower tier decides. */
  FRAME_BELOW_FLOOR(Verdict.IGNORE),
  /** After a failed sync, the page cache may have frames that the disk lacks, and no later sync would write them. */
  FRAMES_AFTER_MARK(Verdict.WRITE_AGAIN),
  /** A spare, or a file whose listing was interrupted. */
  UNLISTED_FILE(Verdict.DELETE);

  enum Verdict { REFUSE, IGNORE, WRITE_AGAIN, DELETE }

  final Verdict verdict;
  private final String text;

  Finding(Verdict verdict, String text) {
    this.verdict = verdict;
    this.text = text;
  }

  /** Only damage needs a text. */
  Finding(Verdict verdict) {
    this(verdict, "");
  }

  String describe(String place, long offset) {
    return "Corrupted data in %s: %s".formatted(place, text.replace("%d", Long.toString(offset)));
  }
}
