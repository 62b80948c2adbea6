package io.flotilla.files.namespace;

import static io.flotilla.files.namespace.NamespaceDriver.AFTER_HOLD;
import static io.flotilla.files.namespace.NamespaceDriver.name;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.files.namespace.NamespaceCommand.PartTag;
import io.flotilla.files.namespace.NamespaceCommand.UploadLimits;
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

  private final NamespaceDriver namespace = new NamespaceDriver();
  private final long chunk = namespace.open();
  private final long upload = create("a");

  @BeforeEach
  void putParts() {
    for (int number = 1; number <= 3; number++) {
      namespace.execute(new NamespaceCommand.PutPart(name("a"), upload, number, NamespaceDriver.content("e" + number, piece(number))));
    }
  }

  private Piece piece(int number) {
    return new Piece(chunk, 100 * number, 11 - number);
  }

  private long create(String key) {
    return ((NamespaceReply.UploadInfo) namespace.execute(new NamespaceCommand.CreateUpload(name(key), new TreeMap<>(), Duration.ofDays(7)))).id();
  }

  private NamespaceCommand complete(UploadLimits limits, int... numbers) {
    List<PartTag> parts = IntStream.of(numbers).mapToObj(number -> new PartTag(number, "e" + number)).toList();
    return new NamespaceCommand.CompleteUpload(name("a"), upload, parts, Arrays.toString(numbers), Condition.NONE, limits);
  }

  @Test
  void aRefusedCompletionKeepsTheUpload() {
    namespace.expectRefusal(Refusal.INVALID_PART, complete(LIMITS));
    namespace.expectRefusal(Refusal.INVALID_PART, complete(LIMITS, 1, 4));
    namespace.expectRefusal(Refusal.INVALID_PART_ORDER, complete(LIMITS, 1, 1));
    namespace.expectRefusal(Refusal.PART_TOO_SMALL, complete(LIMITS, 2, 3));
    namespace.expectRefusal(Refusal.TOO_LARGE, complete(new UploadLimits(10, 18, 3, HOUR), 1, 2));
    namespace.expectRefusal(Refusal.TOO_LARGE, complete(new UploadLimits(10, 100, 1, HOUR), 1, 2));
  }

  @Test
  void aCompletionFreesTheOtherPartsAndMayBeRepeatedForAnHour() {
    NamespaceReply written = namespace.execute(complete(LIMITS, 1, 3));
    namespace.pass(AFTER_HOLD);

    assertThat(namespace.ask(new NamespaceQuery.ListPieces(chunk, 0))).isEqualTo(new NamespaceReply.PiecePage(List.of(piece(1), piece(3)), false));
    assertThat(namespace.execute(complete(LIMITS, 1, 3))).isEqualTo(written);
    namespace.expectRefusal(Refusal.NO_SUCH_UPLOAD, complete(LIMITS, 1));
    namespace.pass(HOUR);
    namespace.expectRefusal(Refusal.NO_SUCH_UPLOAD, complete(LIMITS, 1, 3));
  }

  @Test
  void anOldUploadIsAborted() {
    namespace.pass(Duration.ofDays(6));
    assertThat(namespace.chunk(chunk)).isPresent();
    namespace.pass(Duration.ofDays(1));
    namespace.pass(AFTER_HOLD);

    assertThat(namespace.chunk(chunk)).isEmpty();
  }

  @Test
  void uploadsEndWithTheirBucket() {
    namespace.execute(new NamespaceCommand.DeleteBucket("b"));
    namespace.pass(AFTER_HOLD);

    assertThat(namespace.sizeBytes()).isZero();
  }

  @Test
  void aListingContinuesWithinTheUploadsOfOneKey() {
    List<Long> later = List.of(create("a"), create("a-b"));
    create("a/x");
    Listing listing = new Listing("b", "", "/", "a", 10);

    NamespaceReply.UploadPage page = (NamespaceReply.UploadPage) namespace.ask(new NamespaceQuery.ListUploads(listing, Optional.of(upload)));

    assertThat(page.uploads()).map(NamespaceReply.UploadInfo::id).isEqualTo(later);
    assertThat(page.commonPrefixes()).containsExactly("a/");
  }
}
