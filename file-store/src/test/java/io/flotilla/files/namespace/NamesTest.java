package io.flotilla.files.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NamesTest {
  /** The last two sort differently as UTF-8 and as Java's strings. */
  private static final List<String> LETTERS = List.of("/", "/", "a", "a", "-", "0", "\uFFFD", "\uD83D\uDE00");

  private final NamespaceDriver namespace = new NamespaceDriver();

  @Test
  void listingsEqualASortedMapOfTheKeys() {
    Random random = new Random(1);
    long emptyBytes = namespace.sizeBytes();
    NavigableSet<String> model = new TreeSet<>(NamespaceDriver::compareBytes);
    for (int step = 0; step < 3_000; step++) {
      String key = text(random, 1, 6);
      if (random.nextInt(200) < model.size()) {
        String existing = Objects.requireNonNullElse(model.ceiling(key), key);
        namespace.delete(existing);
        model.remove(existing);
      } else {
        namespace.put(key);
        model.add(key);
      }
      Listing listing = new Listing("b", text(random, 0, 3), text(random, 0, 3), text(random, 0, 4), random.nextInt(1, 20));
      assertThat(namespace.listAll(listing)).as("%s", listing).isEqualTo(expected(model, listing));
    }
    namespace.restart();
    model.forEach(namespace::delete);
    assertThat(namespace.sizeBytes()).as("no folder is left").isEqualTo(emptyBytes);
  }

  private static List<String> expected(Set<String> keys, Listing listing) {
    return keys.stream().filter(key -> key.startsWith(listing.prefix())).map(key -> {
      int at = listing.delimiter().isEmpty() ? -1 : key.indexOf(listing.delimiter(), listing.prefix().length());
      return at < 0 ? key : key.substring(0, at + listing.delimiter().length());
    }).distinct().filter(name -> NamespaceDriver.compareBytes(name, listing.after()) > 0).toList();
  }

  private static String text(Random random, int minLength, int lengthBound) {
    return random.ints(random.nextInt(minLength, lengthBound), 0, LETTERS.size()).mapToObj(LETTERS::get).collect(Collectors.joining());
  }

  @Test
  void theLongestAndDeepestKeysFitIntoPages() {
    List<String> keys = IntStream.range(1_000, 2_100).mapToObj(number -> "/".repeat(1_020) + number).toList();
    keys.forEach(namespace::put);

    assertThat(namespace.listAll(new Listing("b", "", "", "", 1_000))).isEqualTo(keys);
  }

  @Test
  void onlyAnEmptyBucketCanBeDeleted() {
    namespace.put("a/");
    namespace.expectRefusal(Refusal.BUCKET_NOT_EMPTY, new NamespaceCommand.DeleteBucket("b"));
    namespace.expectRefusal(Refusal.BUCKET_EXISTS, new NamespaceCommand.CreateBucket("b", 10));
    namespace.expectRefusal(Refusal.TOO_MANY_BUCKETS, new NamespaceCommand.CreateBucket("c", 1));
    namespace.delete("a/");
    namespace.execute(new NamespaceCommand.DeleteBucket("b"));

    namespace.expectRefusal(Refusal.NO_SUCH_BUCKET, NamespaceDriver.putOf("a", Condition.NONE));
  }

  @Test
  void aNewVersionOfTheGuardFencesOffLateWriters() {
    Condition guarded = new Condition.Guarded(NamespaceDriver.name("guard"), namespace.put("guard").version(), new Condition.IfAbsent());
    namespace.execute(NamespaceDriver.putOf("a", guarded));
    namespace.expectRefusal(Refusal.CONDITION_FAILED, NamespaceDriver.putOf("a", guarded));
    namespace.put("guard");

    namespace.expectRefusal(Refusal.GUARD_CHANGED, NamespaceDriver.putOf("b", guarded));
  }

  @Test
  void theNamespaceDecidesConditions() {
    namespace.put("a");

    namespace.expectRefusal(Refusal.CONDITION_FAILED, NamespaceDriver.putOf("a", new Condition.IfAbsent()));
    namespace.expectRefusal(Refusal.CONDITION_FAILED, NamespaceDriver.putOf("a", new Condition.IfMatch(List.of("other"))));
    namespace.expectRefusal(Refusal.NO_SUCH_KEY, NamespaceDriver.putOf("x/y", new Condition.IfPresent()));
    assertThat(namespace.execute(NamespaceDriver.putOf("a", new Condition.IfMatch(List.of("other", "tag"))))).isInstanceOf(NamespaceReply.Written.class);
  }
}
