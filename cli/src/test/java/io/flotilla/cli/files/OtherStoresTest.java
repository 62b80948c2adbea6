package io.flotilla.cli.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.cli.CapturedCommandLine;
import io.flotilla.cli.files.MockStore.Habit;
import io.flotilla.signer.S3Target;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The calls of {@code flotilla files} at the stores of other vendors. */
class OtherStoresTest {
  private static final PrintWriter QUIET = new PrintWriter(Writer.nullWriter());
  private static final S3Url OBJECT = new S3Url("docs", "a");

  private final Random random = new Random(1);
  private MockStore store;
  private S3Transport transport;

  @TempDir
  private Path folder;

  @AfterEach
  void stop() {
    if (store != null) {
      transport.close();
      store.close();
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"WRONG_RANGE", "VERSIONS", "FEW_PERMISSIONS"})
  void anObjectWithPartsIsUploadedCopiedDownloadedAndDeleted(Habit habit) throws Exception {
    StoreCalls calls = open(habit);
    Path source = Files.write(folder.resolve("source"), randomBytes((PartSizes.MIN_MIB << 20) + 1_000));
    S3Url copy = OBJECT.withKey("b");

    new Uploader(calls, Optional.empty(), QUIET).upload(source, OBJECT, "text/plain", _ -> { });
    calls.copy(OBJECT, copy);
    StoreCalls.ListedObject listed = calls.describe(copy);
    new Downloader(calls, listed, _ -> { }).toFile(folder.resolve("target"));

    assertThat(Files.mismatch(source, folder.resolve("target"))).isEqualTo(-1);
    assertThat(store.bucket.keysOfUploads()).isEmpty();
    assertThat(calls.maybeDelete(listed)).isTrue();
    assertThat(calls.maybeDelete(listed)).as("an object that is already gone").isTrue();
    assertThat(store.bucket.current("b")).isEmpty();
  }

  @Test
  void aBucketIsCreatedInItsRegionAndGetsItsSettings() throws Exception {
    StoreCalls calls = open(Habit.AWS_SESSION, Habit.RETENTION);
    calls.createBucket(OBJECT.withKey(""));
    calls.versions().setStatus(OBJECT.withKey(""), VersionCalls.ENABLED);
    calls.put(OBJECT, "text/plain", new byte[0]);

    assertThat(calls.describe(OBJECT).size()).isZero();
  }

  @Test
  void aWrongRegionNamesTheRightOne() throws Exception {
    store = new MockStore(Habit.AWS_SESSION);
    Map<String, String> environment = store.environment();
    environment.remove("AWS_REGION");

    assertThatThrownBy(() -> connect(environment).describe(OBJECT)).hasMessageContaining("set AWS_REGION=eu-west-1");
  }

  @Test
  void aFinalErrorInsideA200IsARefusalButAnObjectMayLookLikeAnError() throws Exception {
    StoreCalls calls = open(Habit.IGNORES_RANGE);
    assertThatThrownBy(() -> calls.copy(OBJECT, OBJECT.withKey("b"))).isInstanceOf(StoreRefusal.class).hasMessageContaining("NoSuchKey");

    byte[] text = "<Error><Code>InternalError</Code></Error>".getBytes(UTF_8);
    store.bucket.put("a", text);
    assertThat(calls.read(calls.describe(OBJECT), 0, text.length).body()).isEqualTo(text);
  }

  @ParameterizedTest
  @EnumSource(names = {"IGNORES_RANGE", "GOOGLE"})
  void aRangeHasExactlyItsBytes(Habit habit) throws Exception {
    StoreCalls calls = open(habit);
    byte[] bytes = randomBytes(100_000);
    store.bucket.put("a", bytes);
    StoreCalls.ListedObject listed = calls.describe(OBJECT);

    for (int i = 0; i < 40; i++) {
      int from = random.nextInt(bytes.length);
      int length = random.nextInt(1, i % 2 == 0 ? 10 : bytes.length);
      assertThat(calls.read(listed, from, length).body())
          .isEqualTo(Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + length)));
    }
  }

  @Test
  void anotherRangeIsRefused() throws Exception {
    StoreCalls calls = open(Habit.WRONG_RANGE);
    store.bucket.put("a", randomBytes(100));

    assertThatThrownBy(() -> calls.read(calls.describe(OBJECT), 10, 10)).hasMessageContainingAll("bytes=10-19", "bytes 0-9/100");
  }

  @Test
  void aDamagedContentRangeIsNeverTakenForAnotherRange() {
    for (int i = 0; i < 5_000; i++) {
      ByteRange range = new ByteRange(random.nextInt(1_000), random.nextInt(1, 1_000));
      long size = range.first() + random.nextInt(1, 1_000);
      int sent = (int) Math.min(range.length(), size - range.first());
      String start = "bytes %s-%s/".formatted(range.first(), range.first() + sent - 1);
      assertThat(range.isAnsweredBy(start + size, sent)).isTrue();
      assertThat(range.isAnsweredBy(start + size, sent - 1)).isFalse();
      assertThat(range.isAnsweredBy(start + "*", sent)).isEqualTo(sent == range.length());

      String insertion = List.of("1", "-", "/", " ", "9".repeat(30)).get(random.nextInt(5));
      String damaged = new StringBuilder(start).insert(random.nextInt(start.length()), insertion).append(size).toString();
      assertThat(range.isAnsweredBy(damaged, sent)).as(damaged).isFalse();
    }
  }

  @Test
  void thePartsOfAFileAreEqualAndThoseOfAPipeReachATebibyte() {
    for (long size : List.of(0L, 3L << 30, (80_000L << 20) + 1, 1L << 40, 5L << 40)) {
      PartSizes sizes = PartSizes.ofFile(size);
      assertThat(IntStream.rangeClosed(1, PartSizes.MAX_PARTS).map(sizes::bytesOf).distinct()).hasSize(1);
      assertThat((long) sizes.bytesOf(1) * PartSizes.MAX_PARTS).isGreaterThanOrEqualTo(size);
    }
    assertThat(PartSizes.OF_PIPE.bytesOf((10 << 10) / PartSizes.MIN_MIB)).isEqualTo(PartSizes.OF_PIPE.bytesOf(1));
    assertThat(IntStream.rangeClosed(1, PartSizes.MAX_PARTS).mapToLong(PartSizes.OF_PIPE::bytesOf).sum()).isGreaterThan(1L << 40);
  }

  @Test
  void aChosenPartSizeIsObeyedOrRefused() throws Exception {
    Path source = Files.write(folder.resolve("source"), new byte[17 << 20]);
    StoreCalls calls = open(Habit.R2);
    new Uploader(calls, Optional.of(PartSizes.ofMib(9)), QUIET).upload(source, OBJECT, "text/plain", _ -> { });
    assertThat(calls.describe(OBJECT).etag()).endsWith("-2");

    CapturedCommandLine cli = new CapturedCommandLine();
    String endpoint = "--endpoint=" + store.endpoint();
    assertThat(cli.run("files", "cp", "--part-size=7", endpoint, source.toString(), "s3://docs/a")).isEqualTo(2);
    assertThat(cli.run("files", "cp", "--part-size=8", endpoint, "s3://docs/a", source.toString())).isEqualTo(2);
    assertThat(cli.err()).contains("--part-size = 7: must be 8 to 1024", "--part-size is only for uploads");
  }

  private StoreCalls open(Habit... habits) throws IOException {
    store = new MockStore(habits);
    return connect(store.environment());
  }

  /** The endpoint counts as two nodes, so a request gets one retry without a pause. */
  private StoreCalls connect(Map<String, String> environment) throws IOException {
    S3Target target = new S3Target.Search(List.of(store.endpoint(), store.endpoint()), folder, false, environment).find();
    transport = new S3Transport(target, S3RouteTest.DIRECT, Duration.ofSeconds(60), Duration.ZERO, QUIET);
    return new StoreCalls(transport);
  }

  private byte[] randomBytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }
}
