package io.flotilla.simulation.scenario.files;

import io.flotilla.files.namespace.Amendment;
import io.flotilla.files.namespace.Content;
import io.flotilla.files.namespace.Listing;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.NamespaceReply.ListedVersion;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.rules.Lifecycle;
import io.flotilla.files.rules.PublicAccess;
import io.flotilla.files.rules.Traits;
import io.flotilla.files.rules.VersionId;
import io.flotilla.simulation.scenario.files.VersionModel.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the bucket with a plain model of versions, after each command. */
final class VersionLaws {
  static final String LOCKED_VERSIONS = "Locked versions stay";
  static final String NAMED_BY_RULES = "Rules delete only what they name";
  private static final String EQUAL_VERSIONS = "Versions agree with the model";
  private static final String PUBLIC = "Strangers read only what is public";
  private static final List<String> PREFIXES = List.of("", "a", "a/", "b/");

  final VersionModel model = new VersionModel();

  private final FileStory story;
  private final LatestNamespace namespace;

  VersionLaws(FileStory story) {
    this.story = story;
    this.namespace = story.namespace;
    story.checkWith(this::onApplied);
  }

  private void onApplied(LatestNamespace.Applied applied) {
    boolean isAlarm = applied.command() instanceof NamespaceCommand.Expire;
    boolean isOfMissingBucket = applied.reply() instanceof NamespaceReply.Refused(var refusal, _)
        && refusal == Refusal.NO_SUCH_BUCKET;
    if (!isOfMissingBucket && (isAlarm || isAboutObjects(applied.command()))) {
      checkLocks(applied.command());
      if (isAlarm) {
        followRules(applied.index());
      } else {
        VersionChanges changes = new VersionChanges(model, applied, story.trueMillis());
        List<Optional<Refusal>> expected = changes.apply();
        check(expected.equals(changes.refusalsOfReply()), EQUAL_VERSIONS, "%s gets %s instead of %s", applied.command(),
            applied.reply(), expected);
      }
      compare();
      story.laws.onNamesChanged(model.keys.values().stream().flatMap(List::stream).flatMap(entry -> entry.content().stream())
          .flatMap(content -> content.pieces().stream()).toList());
    }
  }

  private static boolean isAboutObjects(NamespaceCommand command) {
    return switch (command) {
      case NamespaceCommand.Announce _, NamespaceCommand.ReportClock _, NamespaceCommand.Open _, NamespaceCommand.Hold _,
          NamespaceCommand.Seal _, NamespaceCommand.Join _, NamespaceCommand.CreateBucket _ -> false;
      default -> true;
    };
  }

  /** The model still has the state before the command. */
  private void checkLocks(NamespaceCommand command) {
    boolean bypasses = command instanceof NamespaceCommand.DeleteVersions(_, boolean ofDeletion) && ofDeletion;
    boolean mayShorten = command instanceof NamespaceCommand.Amend(_, _, Amendment.SetRetention(_, boolean ofChange))
        && ofChange;
    long nowMillis = story.trueMillis();
    model.keys.forEach((key, versions) -> versions.stream().filter(entry -> entry.isLocked(nowMillis, bypasses)).forEach(entry -> {
      Optional<Traits> stored = lookUp(key, Optional.of(entry.id())).map(NamespaceReply.FoundVersion::traits);
      boolean isIntact = stored.isPresent() && (!entry.isRetained(nowMillis, bypasses || mayShorten)
          || VersionChanges.isAtLeast(stored.get().retention(), entry.traits().retention().orElseThrow()));
      check(isIntact, LOCKED_VERSIONS, "after %s, %s of %s has %s", command, entry, key, stored);
    }));
  }

  /** The model does not know how far a pass has come. So it checks each change that the alarm has made, and follows it. */
  private void followRules(long index) {
    RuleModel rules = new RuleModel(model.setting(Lifecycle.class), story.trueMillis());
    Map<String, List<Long>> stored = listAll().stream().collect(Collectors.groupingBy(version -> version.object().key(),
        Collectors.mapping(version -> version.object().version(), Collectors.toList())));
    for (String key : List.copyOf(model.keys.keySet())) {
      List<Long> sequences = stored.getOrDefault(key, List.of());
      if (sequences.contains(index)) {
        checkNamed(rules, key, model.versionsOf(key).getFirst());
        model.delete(key, index, lookUpTime(key));
      }
      for (Entry entry : List.copyOf(model.versionsOf(key))) {
        if (!sequences.contains(entry.sequence())) {
          checkNamed(rules, key, entry);
          check(!model.hasVersioning() || !model.object(key).equals(Optional.of(entry)), NAMED_BY_RULES,
              "%s ends without a marker", key);
          model.remove(key, entry);
        }
      }
    }
  }

  private long lookUpTime(String key) {
    return listAll().stream().filter(version -> version.object().key().equals(key)).findFirst().orElseThrow().object()
        .modifiedMillis();
  }

  private void checkNamed(RuleModel rules, String key, Entry entry) {
    check(rules.names(key, model.versionsOf(key), entry), NAMED_BY_RULES, "%s of %s has ended under %s", entry, key, rules);
  }

  /** A version that the rules name, and that no lock protects. */
  Optional<String> overdue() {
    RuleModel rules = new RuleModel(model.setting(Lifecycle.class), story.trueMillis());
    return model.keys.keySet().stream().flatMap(key -> model.versionsOf(key).stream()
        .filter(entry -> rules.names(key, model.versionsOf(key), entry) && !entry.isLocked(story.trueMillis(), false))
        .map(entry -> "%s of %s does not end".formatted(entry, key))).findFirst();
  }

  private void compare() {
    List<?> listed = listAll().stream().map(version -> List.of(version.object().key(), version.id(), version.isCurrent(),
        version.isMarker(), version.object().etag())).toList();
    List<?> expected = model.keys.keySet().stream()
        .flatMap(key -> model.versionsOf(key).stream().map(entry -> List.of(key, entry.id(),
        entry.equals(model.versionsOf(key).getFirst()), entry.isMarker(),
        entry.content().map(Content::etag).orElse("")))).toList();
    check(listed.equals(expected), EQUAL_VERSIONS, "the namespace has %s instead of %s", listed, expected);
    if (namespace.ask(new NamespaceQuery.ListObjects(new Listing(Call.BUCKET, "", "/", "",
        Listing.MAX_ITEMS))) instanceof NamespaceReply.ObjectPage page) {
      List<String> top = Stream.concat(page.objects().stream().map(NamespaceReply.ListedObject::key),
          page.commonPrefixes().stream()).sorted().toList();
      List<String> wanted = model.objectsIn("").stream().map(key -> key.replaceFirst("/.*", "/")).distinct().sorted()
          .toList();
      check(top.equals(wanted), EQUAL_VERSIONS, "a listing has %s instead of %s", top, wanted);
    }
    model.keys.forEach((key, versions) ->
        versions.stream().filter(entry -> !entry.isMarker()).forEach(entry -> compareTraits(key, entry)));
    compareForStrangers();
  }

  /**
   * A default retention begins at the namespace's time of day, which may be later than the sender's. So the model takes
   * it over.
   */
  private void compareTraits(String key, Entry entry) {
    Traits stored = lookUp(key, Optional.of(entry.id())).map(NamespaceReply.FoundVersion::traits).orElse(Traits.NONE);
    boolean isRetained = entry.traits().retention().map(least -> VersionChanges.isAtLeast(stored.retention(), least))
        .orElse(stored.retention().isEmpty());
    check(isRetained && stored.equals(entry.traits().withRetention(stored.retention())), EQUAL_VERSIONS,
        "%s has %s, not %s", key, stored, entry);
    model.replace(key, entry, entry.withTraits(stored));
  }

  private void compareForStrangers() {
    Optional<PublicAccess> policy = model.setting(PublicAccess.class);
    model.keys.forEach((key, versions) -> {
      Optional<String> allowed = model.object(key).flatMap(Entry::content).map(Content::etag)
          .filter(_ -> isAllowed(policy.map(PublicAccess::keys), key));
      Optional<NamespaceReply.FoundVersion> read = asStranger(key, Optional.empty());
      check(read.map(found -> found.info().etag()).equals(allowed)
          && read.stream().allMatch(found -> found.traits().equals(Traits.NONE)),
          PUBLIC, "under %s, a stranger reads %s as %s", policy, key, read);
      check(asStranger(key, Optional.of(versions.getLast().id())).isEmpty(), PUBLIC, "a stranger reads %s by its id", key);
    });
    for (String prefix : PREFIXES) {
      Listing listing = new Listing(Call.BUCKET, prefix, "", "", 1);
      boolean isListed = namespace.ask(new NamespaceQuery.AsStranger(new NamespaceQuery.ListObjects(listing))) instanceof NamespaceReply.ObjectPage;
      check(isListed == isAllowed(policy.map(PublicAccess::prefixes), prefix), PUBLIC,
          "under %s, the listing of '%s' is wrong", policy, prefix);
    }
  }

  private static boolean isAllowed(Optional<List<PublicAccess.KeyPattern>> patterns, String text) {
    return patterns.orElse(List.of()).stream()
        .anyMatch(pattern -> text.matches(Pattern.quote(pattern.text()) + (pattern.isPrefix() ? ".*" : "")));
  }

  private Optional<NamespaceReply.FoundVersion> asStranger(String key, Optional<VersionId> id) {
    return foundIn(namespace.ask(new NamespaceQuery.AsStranger(new NamespaceQuery.GetVersion(Call.nameOf(key), id))));
  }

  private Optional<NamespaceReply.FoundVersion> lookUp(String key, Optional<VersionId> id) {
    return foundIn(namespace.ask(new NamespaceQuery.GetVersion(Call.nameOf(key), id)));
  }

  private static Optional<NamespaceReply.FoundVersion> foundIn(NamespaceReply reply) {
    return reply instanceof NamespaceReply.FoundVersion found ? Optional.of(found) : Optional.empty();
  }

  /** In small pages, so that most of them begin within a key. */
  private List<ListedVersion> listAll() {
    List<ListedVersion> all = new ArrayList<>();
    Listing first = new Listing(Call.BUCKET, "", "", "", 7);
    NamespaceQuery query = new NamespaceQuery.ListVersions(first, Optional.empty());
    while (namespace.ask(query) instanceof NamespaceReply.VersionPage page) {
      all.addAll(page.versions());
      if (page.next().isEmpty() || all.size() > 1_000) {
        break;
      }
      query = new NamespaceQuery.ListVersions(first.continuedAfter(page.next().get()), Optional.of(all.getLast().id()));
    }
    return all;
  }

  private void check(boolean holds, String law, String format, Object... values) {
    story.world.check(holds, law, format, values);
  }
}
