package io.flotilla.simulation.scenario.files;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Amendment;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.FolderName;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.DefaultRetention;
import io.flotilla.files.rules.Lifecycle;
import io.flotilla.files.rules.LifecycleRule;
import io.flotilla.files.rules.PublicAccess;
import io.flotilla.files.rules.PublicAccess.KeyPattern;
import io.flotilla.files.rules.RetentionPeriod;
import io.flotilla.files.rules.RetentionPeriod.LockMode;
import io.flotilla.files.rules.Traits;
import io.flotilla.files.rules.VersionId;
import io.flotilla.files.stream.ObjectStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Makes up calls about versions, their traits and the bucket's settings. {@link VersionLaws} checks their commands. */
final class VersionCalls {
  static final Duration DAY = Duration.ofMillis(400);

  private static final List<String> KEYS = List.of("a/x", "a", "a/y/z", "b/x", "a-b");
  private static final List<String> FOLDERS = List.of("a/", "b/", "a/y/", "c/");
  private static final List<String> PREFIXES = List.of("", "a", "a/", "b/", "a/x");

  private final FileStory story;
  private final VersionModel model;
  private final RandomGenerator random;
  private final List<String> keys;
  private final boolean mayLock;
  private final Map<String, Body> bodies = new HashMap<>();

  VersionCalls(FileStory story, VersionModel model, RandomGenerator random) {
    this.story = story;
    this.model = model;
    this.random = random;
    keys = KEYS.subList(0, random.nextInt(2, KEYS.size() + 1));
    mayLock = random.nextBoolean();
  }

  Consumer<ObjectStore> any() {
    String key = anyKey();
    ObjectName name = Call.nameOf(key);
    Optional<VersionId> id = anyId(key);
    return switch (random.nextInt(32)) {
      case 0, 1, 2 -> store -> read(store, name, id);
      case 3, 4 -> copy(name, id, Call.nameOf(anyKey()), anyTraits());
      case 5, 6, 7 -> delete(List.of(deletionOf(key, Optional.empty())), false);
      case 8, 9, 10, 11 -> delete(random.nextInt(4) > 0 ? List.of(deletionOf(key, id))
          : List.of(deletionOf(key, id), deletionOf(key, anyId(key))), random.nextInt(3) == 0);
      case 12, 13, 14 -> amend(name, id, anyAmendment());
      case 15, 16, 17, 18 -> configure(anySetting());
      case 19 -> unconfigure(story.anyOf(List.of(BucketSetting.SettingKind.values())));
      case 20 -> rename(random.nextInt(3) == 0
          ? List.of(key, anyKey())
          : List.of(story.anyOf(FOLDERS), story.anyOf(FOLDERS)));
      case 21 -> snapshot(story.anyOf(FOLDERS), story.anyOf(FOLDERS));
      case 22 -> model.hasLock() ? append(name) : store -> createAgain(store);
      default -> put(key, anyTraits(), random.nextInt(8) == 0 ? new Condition.IfAbsent() : Condition.NONE);
    };
  }

  Consumer<ObjectStore> put(String key, Traits traits, Condition condition) {
    Body body = Body.random(random, story.anyOf(List.of(20, 21, 22, 600)));
    bodies.put(body.etag(), body);
    return store -> body.write(store,
        draft -> store.put(Call.nameOf(key), draft, Optional.empty(), new TreeMap<>(), condition, traits));
  }

  /** The bytes must be those that were written, however old the version is. */
  void read(ObjectStore store, ObjectName name, Optional<VersionId> id) {
    if (store.versions().find(new NamespaceQuery.GetVersion(name, id)) instanceof NamespaceReply.FoundVersion found) {
      try (ObjectStream stream = store.read(found.found(), 0, found.info().sizeBytes())) {
        story.world.check(Arrays.equals(stream.readAllBytes(), bodies.get(found.info().etag()).bytes()), "Linearizability",
            "%s of %s has other bytes", id, name);
      } catch (IOException unexpected) {
        throw new UncheckedIOException(unexpected);
      }
    }
  }

  private static Consumer<ObjectStore> copy(ObjectName source, Optional<VersionId> id, ObjectName target, Traits traits) {
    return store -> {
      if (store.versions().find(new NamespaceQuery.GetVersion(source, id)) instanceof NamespaceReply.FoundVersion found) {
        store.copy(new NamespaceCommand.Copy(source, found.info().version(), found.info().etag(), target, new TreeMap<>(),
            Condition.NONE), id.isPresent(), traits);
      }
    };
  }

  static NamespaceCommand.VersionDeletion deletionOf(String key, Optional<VersionId> id) {
    return new NamespaceCommand.VersionDeletion(new NamespaceCommand.Deletion(Call.nameOf(key), Condition.NONE), id);
  }

  private static Consumer<ObjectStore> delete(List<NamespaceCommand.VersionDeletion> deletions, boolean bypassesGovernance) {
    return store -> store.versions().delete(deletions, bypassesGovernance);
  }

  private static Consumer<ObjectStore> amend(ObjectName name, Optional<VersionId> id, Amendment amendment) {
    return store -> store.versions().amend(name, id, amendment);
  }

  static Consumer<ObjectStore> configure(BucketSetting setting) {
    return store -> store.settings().put(Call.BUCKET, setting);
  }

  private static Consumer<ObjectStore> unconfigure(BucketSetting.SettingKind kind) {
    return store -> store.settings().remove(Call.BUCKET, kind);
  }

  static Consumer<ObjectStore> rename(List<String> keys) {
    return store -> store.rename(Call.nameOf(keys.getFirst()), Condition.NONE, Call.nameOf(keys.getLast()),
        Condition.NONE, Optional.empty());
  }

  private static Consumer<ObjectStore> snapshot(String source, String target) {
    return store -> store.snapshot(new FolderName(Call.BUCKET, source), Call.nameOf(target), Optional.empty());
  }

  /** The model has no appends, so this is only for a bucket that refuses them for life. */
  private Consumer<ObjectStore> append(ObjectName name) {
    Body record = Body.random(random, 10);
    return store -> record.write(store,
        draft -> store.append(name, draft, new TreeMap<>(), Condition.NONE, Optional.empty(), Optional.empty()));
  }

  private void createAgain(ObjectStore store) {
    if (!mayLock) {
      var _ = Answer.of(() -> {
        store.deleteBucket(Call.BUCKET);
        return "";
      });
      store.createBucket(Call.BUCKET);
    }
  }

  private String anyKey() {
    return story.anyOf(Stream.concat(keys.stream(), model.keys.keySet().stream().limit(8)).toList());
  }

  private Optional<VersionId> anyId(String key) {
    List<VersionId> ids = Stream.concat(Stream.of(VersionId.NULL),
        model.versionsOf(key).stream().map(VersionModel.Entry::id)).toList();
    return random.nextInt(4) == 0 ? Optional.empty() : Optional.of(story.anyOf(ids));
  }

  private Traits anyTraits() {
    boolean locks = random.nextInt(model.hasLock() ? 2 : 20) == 0;
    return new Traits(anyTags(), Optional.of(anyPeriod()).filter(_ -> locks),
        Optional.of(true).filter(_ -> locks && random.nextInt(4) == 0));
  }

  private SortedMap<String, String> anyTags() {
    return new TreeMap<>(random.nextBoolean() ? Map.of() : Map.of("kind", story.anyOf(List.of("log", "data"))));
  }

  private RetentionPeriod anyPeriod() {
    return new RetentionPeriod(story.anyOf(List.of(LockMode.values())), story.trueMillis() + random.nextInt(100, 4_000));
  }

  private Amendment anyAmendment() {
    return switch (random.nextInt(model.hasLock() ? 5 : 3)) {
      case 0, 1 -> random.nextInt(3) == 0
          ? new Amendment.SetLegalHold(random.nextBoolean())
          : new Amendment.SetTags(anyTags());
      default -> new Amendment.SetRetention(Optional.of(anyPeriod()).filter(_ -> random.nextInt(4) > 0),
          random.nextInt(3) == 0);
    };
  }

  private BucketSetting anySetting() {
    return switch (random.nextInt(mayLock ? 8 : 6)) {
      case 0, 1 -> new BucketSetting.Versioning(random.nextBoolean());
      case 2, 3 -> new PublicAccess("", List.of(anyPattern()), List.of(anyPattern()), false);
      case 4, 5 -> new Lifecycle(Stream.generate(this::anyRule).limit(random.nextInt(1, 4)).toList(), DAY,
          random.nextInt(1, 12));
      default -> new BucketSetting.ObjectLock(
          Optional.of(new DefaultRetention(story.anyOf(List.of(LockMode.values())), 1, 0))
              .filter(_ -> random.nextInt(4) == 0));
    };
  }

  private KeyPattern anyPattern() {
    return new KeyPattern(story.anyOf(PREFIXES), random.nextInt(3) > 0);
  }

  private LifecycleRule anyRule() {
    LifecycleRule.Selection selection =
        new LifecycleRule.Selection(story.anyOf(PREFIXES), random.nextBoolean() ? anyTags() : new TreeMap<>(),
        Optional.of(21L).filter(_ -> random.nextInt(8) == 0), Optional.of(22L).filter(_ -> random.nextInt(8) == 0));
    List<LifecycleRule.Expiration> expirations = List.of(new LifecycleRule.AfterDays(random.nextInt(1, 5)),
        new LifecycleRule.AtDate(story.trueMillis() + random.nextInt(2_000)), new LifecycleRule.LoneMarkers(true));
    return new LifecycleRule("rule", random.nextInt(5) > 0, selection, true,
        Optional.of(story.anyOf(expirations)).filter(_ -> random.nextInt(3) > 0),
        Optional.of(new LifecycleRule.OldVersions(random.nextInt(1, 4), random.nextInt(3)))
        .filter(_ -> random.nextInt(3) > 0),
        Optional.empty());
  }
}
