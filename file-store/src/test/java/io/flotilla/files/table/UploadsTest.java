package io.flotilla.files.table;

import static io.flotilla.files.table.TableDriver.AFTER_HOLD;
import static io.flotilla.files.table.TableDriver.name;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.files.table.TableCommand.PartTag;
import io.flotilla.files.table.TableCommand.UploadLimits;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UploadsTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final UploadLimits LIMITS = new UploadLimits(10, 100, 3, HOUR);

  private final TableDriver table = new TableDriver();
  private final long chunk = table.open();
  private final long upload = create("a");

  @BeforeEach
  void putParts() {
    for (int number = 1; number <= 3; number++) {
      table.execute(new TableCommand.PutPart(name("a"), upload, number, TableDriver.content("e" + number, piece(number))));
    }
  }

  private Piece piece(int number) {
    return new Piece(chunk, 100 * number, 11 - number);
  }

  private long create(String key) {
    return ((TableReply.UploadInfo) table.execute(new TableCommand.CreateUpload(name(key), new TreeMap<>(), Duration.ofDays(7)))).id();
  }

  private TableCommand complete(UploadLimits limits, int... numbers) {
    List<PartTag> parts = IntStream.of(numbers).mapToObj(number -> new PartTag(number, "e" + number)).toList();
    return new TableCommand.CompleteUpload(name("a"), upload, parts, Arrays.toString(numbers), Condition.NONE, limits);
  }

  @Test
  void aRefusedCompletionKeepsTheUpload() {
    table.expectRefusal(Refusal.INVALID_PART, complete(LIMITS));
    table.expectRefusal(Refusal.INVALID_PART, complete(LIMITS, 1, 4));
    table.expectRefusal(Refusal.INVALID_PART_ORDER, complete(LIMITS, 1, 1));
    table.expectRefusal(Refusal.PART_TOO_SMALL, complete(LIMITS, 2, 3));
    table.expectRefusal(Refusal.TOO_LARGE, complete(new UploadLimits(10, 18, 3, HOUR), 1, 2));
    table.expectRefusal(Refusal.TOO_LARGE, complete(new UploadLimits(10, 100, 1, HOUR), 1, 2));
  }

  @Test
  void aCompletionFreesTheOtherPartsAndMayBeRepeatedForAnHour() {
    TableReply written = table.execute(complete(LIMITS, 1, 3));
    table.pass(AFTER_HOLD);

    assertThat(table.ask(new TableQuery.ListPieces(chunk, 0))).isEqualTo(new TableReply.PiecePage(List.of(piece(1), piece(3)), false));
    assertThat(table.execute(complete(LIMITS, 1, 3))).isEqualTo(written);
    table.expectRefusal(Refusal.NO_SUCH_UPLOAD, complete(LIMITS, 1));
    table.pass(HOUR);
    table.expectRefusal(Refusal.NO_SUCH_UPLOAD, complete(LIMITS, 1, 3));
  }

  @Test
  void anOldUploadIsAborted() {
    table.pass(Duration.ofDays(6));
    assertThat(table.chunk(chunk)).isPresent();
    table.pass(Duration.ofDays(1));
    table.pass(AFTER_HOLD);

    assertThat(table.chunk(chunk)).isEmpty();
  }

  @Test
  void uploadsEndWithTheirBucket() {
    table.execute(new TableCommand.DeleteBucket("b"));
    table.pass(AFTER_HOLD);

    assertThat(table.sizeBytes()).isZero();
  }

  @Test
  void aListingContinuesWithinTheUploadsOfOneKey() {
    List<Long> later = List.of(create("a"), create("a-b"));
    create("a/x");
    Listing listing = new Listing("b", "", "/", "a", 10);

    TableReply.UploadPage page = (TableReply.UploadPage) table.ask(new TableQuery.ListUploads(listing, Optional.of(upload)));

    assertThat(page.uploads()).map(TableReply.UploadInfo::id).isEqualTo(later);
    assertThat(page.commonPrefixes()).containsExactly("a/");
  }
}
