package io.flotilla.simulation.scenario.files;

import static io.flotilla.simulation.scenario.files.VersionModel.refuseIf;

import io.flotilla.files.namespace.Amendment;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.Content;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.rules.RetentionPeriod;
import io.flotilla.files.rules.Traits;
import io.flotilla.files.rules.VersionId;
import io.flotilla.simulation.scenario.files.VersionModel.Entry;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Applies one command to the model. The namespace's reply decides only what depends on timing: its date may be behind the
 * true time, so a retention may hold for longer.
 */
record VersionChanges(VersionModel model, LatestNamespace.Applied applied, long nowMillis) {
  /**
   * Returns the refusals that the reply must have, one for each deletion. Empty for a command that is not about the
   * bucket.
   */
  List<Optional<Refusal>> apply() {
    return switch (applied.command()) {
      case NamespaceCommand.Delete(var deletions) ->
          delete(deletions.stream().map(deletion -> new NamespaceCommand.VersionDeletion(deletion, Optional.empty()))
              .toList(), false);
      case NamespaceCommand.DeleteVersions(var deletions, boolean bypasses) -> delete(deletions, bypasses);
      case NamespaceCommand.Put put -> one(() -> put(put, Traits.NONE));
      case NamespaceCommand.PutWithTraits(var put, var traits) -> one(() -> put(put, traits));
      case NamespaceCommand.Copy copy -> one(() -> copy(copy, false, Traits.NONE));
      case NamespaceCommand.CopyWithTraits(var copy, boolean isOfAny, var traits) -> one(() -> copy(copy, isOfAny, traits));
      case NamespaceCommand.Amend amend -> one(() -> amend(amend));
      case NamespaceCommand.Configure(_, var setting) -> one(() -> model.configure(setting));
      case NamespaceCommand.Unconfigure(_, var kind) -> one(() -> model.unconfigure(kind));
      case NamespaceCommand.DeleteBucket _ -> one(model::reset);
      case NamespaceCommand.Append _ -> one(() -> refuseIf(model.hasVersioning(), Refusal.VERSIONED));
      case NamespaceCommand.Rename rename -> one(() -> model.rename(rename.source().key(), rename.target().key()));
      case NamespaceCommand.BeginSnapshot snapshot ->
          one(() -> model.snapshot(snapshot.source().prefix(), snapshot.target().key(), applied.wallMillis()));
      default -> List.of();
    };
  }

  private static List<Optional<Refusal>> one(Runnable change) {
    return List.of(refusalOf(change));
  }

  private static Optional<Refusal> refusalOf(Runnable change) {
    try {
      change.run();
      return Optional.empty();
    } catch (StoreException refused) {
      return Optional.of(refused.refusal());
    }
  }

  private void put(NamespaceCommand.Put put, Traits traits) {
    String key = put.name().key();
    refuseIf(put.condition() instanceof Condition.IfAbsent && model.object(key).isPresent(), Refusal.CONDITION_FAILED);
    refuseIf(isAnswered(0, Refusal.CHUNK_SEALED), Refusal.CHUNK_SEALED);
    model.put(key, applied.index(), put.content(), traits, applied.wallMillis(), applied.wallMillis());
  }

  private void copy(NamespaceCommand.Copy copy, boolean isOfAnyVersion, Traits traits) {
    String key = copy.source().key();
    refuseIf(!isOfAnyVersion && model.object(key).isEmpty(), Refusal.NO_SUCH_KEY);
    Optional<Content> source = model.versionsOf(key).stream().limit(isOfAnyVersion ? Long.MAX_VALUE : 1)
        .filter(entry -> entry.sequence() == copy.sourceVersion()).findFirst().flatMap(Entry::content);
    refuseIf(source.isEmpty(), Refusal.SOURCE_CHANGED);
    put(new NamespaceCommand.Put(copy.target(), source.orElseThrow(), copy.headers(), copy.condition()), traits);
  }

  private List<Optional<Refusal>> delete(List<NamespaceCommand.VersionDeletion> deletions, boolean bypassesGovernance) {
    return IntStream.range(0, deletions.size()).mapToObj(i -> refusalOf(() -> {
      String key = deletions.get(i).deletion().name().key();
      Optional<VersionId> id = deletions.get(i).id();
      if (id.isEmpty()) {
        model.delete(key, applied.index(), applied.wallMillis());
        return;
      }
      model.find(key, id).ifPresent(entry -> {
        refuseIf(entry.isLocked(isAnswered(i, Refusal.LOCKED) ? 0 : nowMillis, bypassesGovernance), Refusal.LOCKED);
        model.remove(key, entry);
      });
    })).toList();
  }

  private void amend(NamespaceCommand.Amend amend) {
    String key = amend.name().key();
    Optional<Entry> found = model.find(key, amend.id());
    refuseIf(amend.id().isEmpty() && model.object(key).isEmpty(), Refusal.NO_SUCH_KEY);
    refuseIf(found.isEmpty(), Refusal.NO_SUCH_VERSION);
    Entry entry = found.orElseThrow();
    refuseIf(entry.isMarker(), Refusal.DELETE_MARKER);
    Traits next = switch (amend.amendment()) {
      case Amendment.SetTags(var tags) -> entry.traits().withTags(tags);
      case Amendment.SetLegalHold(boolean isOn) -> entry.traits().withLegalHold(isOn);
      case Amendment.SetRetention(var period, boolean bypasses) -> {
        boolean binds = entry.isRetained(isAnswered(0, Refusal.LOCKED) ? 0 : nowMillis, bypasses);
        refuseIf(binds && !isAtLeast(period, entry.traits().retention().orElseThrow()), Refusal.LOCKED);
        yield entry.traits().withRetention(period);
      }
    };
    refuseIf(next.needsObjectLock() && !model.hasLock(), Refusal.NO_OBJECT_LOCK);
    model.replace(key, entry, entry.withTraits(next));
  }

  static boolean isAtLeast(Optional<RetentionPeriod> period, RetentionPeriod least) {
    return period.filter(given -> given.mode() == least.mode() && given.untilMillis() >= least.untilMillis()).isPresent();
  }

  private boolean isAnswered(int deletion, Refusal refusal) {
    return refusalsOfReply().get(deletion).equals(Optional.of(refusal));
  }

  List<Optional<Refusal>> refusalsOfReply() {
    return switch (applied.reply()) {
      case NamespaceReply.Refused refused -> List.of(Optional.of(refused.refusal()));
      case NamespaceReply.Removed removed -> removed.removals().stream().map(NamespaceReply.Removal::refusal).toList();
      default -> List.of(Optional.empty());
    };
  }
}
