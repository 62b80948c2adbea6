package io.flotilla.scenarios.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Compares the three kinds of listings with a sorted set. */
abstract class ListingCases extends BucketFixture {
  private static final Comparator<String> BY_BYTES = Comparator.comparing(text -> text.getBytes(UTF_8), Arrays::compareUnsigned);
  /** Java's strings would sort the last two the other way round. */
  private static final List<String> LETTERS = List.of("a", "a", "/", "/", "-", "0", "+", " ", "\1", "ｚ", "🚢");

  private final SplittableRandom random = new SplittableRandom(1);

  private record Question(String prefix, String delimiter, int pageSize) {
    String entryOf(String key) {
      int at = delimiter.isEmpty() ? -1 : key.indexOf(delimiter, prefix.length());
      return at < 0 ? key : key.substring(0, at + delimiter.length());
    }
  }

  ListingCases(FilesCluster cluster) {
    super(cluster);
  }

  @Test
  void listingsEqualASortedSet() {
    List<String> keys = Stream.generate(() -> word(1, 5)).distinct().limit(80).sorted(BY_BYTES).toList();
    keys.forEach(key -> put(key, ""));

    for (int round = 0; round < 30; round++) {
      Question question = new Question(word(0, 1), round % 3 == 0 ? "/" : word(0, 2), random.nextInt(1, 20));
      List<String> expected = keys.stream().filter(key -> key.startsWith(question.prefix)).map(question::entryOf).distinct().toList();

      assertThat(withTokens(question)).as("%s", question).isEqualTo(expected);
      assertThat(withMarkers(question, "")).as("%s", question).isEqualTo(expected);
      assertThat(ofVersions(question)).as("%s", question).isEqualTo(expected);
    }
  }

  @Test
  void aListingMayStartLateOrBeEmpty() {
    List.of("a", "b", "c").forEach(key -> put(key, key));

    assertThat(other.listObjectsV2(request -> request.bucket(bucket).startAfter("b")).contents())
        .map(S3Object::key, S3Object::size, S3Object::eTag, S3Object::lastModified)
        .containsExactly(tuple("c", 1L, get("c").response().eTag(), get("c").response().lastModified()));
    assertThat(other.listObjectsV2Paginator(request -> request.bucket(bucket).maxKeys(0)).contents()).isEmpty();
  }

  private String word(int shortest, int longest) {
    return random.ints(random.nextInt(shortest, longest + 1), 0, LETTERS.size()).mapToObj(LETTERS::get).collect(Collectors.joining());
  }

  private List<String> withTokens(Question question) {
    return other.listObjectsV2Paginator(request -> request.bucket(bucket).encodingType(EncodingType.URL)
            .prefix(question.prefix).delimiter(question.delimiter).maxKeys(question.pageSize))
        .stream().flatMap(page -> merged(question, page.contents().stream().map(S3Object::key), page.commonPrefixes())).toList();
  }

  private List<String> withMarkers(Question question, String marker) {
    var page = other.listObjects(request -> request.bucket(bucket).encodingType(EncodingType.URL)
        .prefix(question.prefix).delimiter(question.delimiter).maxKeys(question.pageSize).marker(marker));
    return Stream.concat(merged(question, page.contents().stream().map(S3Object::key), page.commonPrefixes()),
        page.isTruncated() ? withMarkers(question, page.nextMarker()).stream() : Stream.empty()).toList();
  }

  private List<String> ofVersions(Question question) {
    return other.listObjectVersionsPaginator(request -> request.bucket(bucket).encodingType(EncodingType.URL)
            .prefix(question.prefix).delimiter(question.delimiter).maxKeys(question.pageSize))
        .stream().flatMap(page -> merged(question, page.versions().stream().map(version -> version.key()), page.commonPrefixes())).toList();
  }

  private static Stream<String> merged(Question question, Stream<String> objects, List<CommonPrefix> prefixes) {
    List<String> keys = objects.toList();
    assertThat(keys).isSortedAccordingTo(BY_BYTES).hasSizeLessThanOrEqualTo(question.pageSize - prefixes.size());
    return Stream.concat(keys.stream(), prefixes.stream().map(CommonPrefix::prefix)).sorted(BY_BYTES);
  }
}
