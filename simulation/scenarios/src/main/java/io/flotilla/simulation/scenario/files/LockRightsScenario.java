package io.flotilla.simulation.scenario.files;

import static io.flotilla.files.rules.RetentionPeriod.LockMode.COMPLIANCE;
import static io.flotilla.files.rules.RetentionPeriod.LockMode.GOVERNANCE;
import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Amendment;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.UploadTraits;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.DefaultRetention;
import io.flotilla.files.rules.RetentionPeriod;
import io.flotilla.files.rules.RetentionPeriod.LockMode;
import io.flotilla.files.rules.Traits;
import io.flotilla.files.stream.Draft;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A writer tries each way to weaken a default retention, and to lock a version for longer than the limit. */
final class LockRightsScenario {
  private static final String DEFAULTS_STAY = "Only an admin weakens a default retention";
  private static final String WITHIN_LIMIT = "Only an admin locks beyond the limit";
  private static final int LIMIT_DAYS = 100;
  private static final ObjectName OBJECT = Call.nameOf("a");

  private final FileStory story;

  LockRightsScenario(World world) {
    story = new FileStory(world, Stage.SINGLE_REPLICA.withConfig("flotilla.files.compliance-limit = %d d".formatted(LIMIT_DAYS)));
    story.checkWith(_ -> {}); // The history knows no versions, and the objects have no bytes.
  }

  void play() {
    asWriter(VersionCalls.configure(new BucketSetting.Versioning(true)));
    weakenTheDefault();
    sendALateDefault();
    lockBeyondTheLimit();
  }

  private void weakenTheDefault() {
    asWriter(setDefault(GOVERNANCE, 10));
    asWriter(setDefault(COMPLIANCE, 10));
    for (Consumer<ObjectStore> weakening : List.of(setDefault(COMPLIANCE, 9), setDefault(GOVERNANCE, 11), removeDefault())) {
      expectRefusal(DEFAULTS_STAY, weakening);
      asAdmin(weakening);
      asAdmin(setDefault(COMPLIANCE, 10));
    }
    expectRefusal(DEFAULTS_STAY, store -> store.deleteBucket(Call.BUCKET));
  }

  /** The writer's default is the longer one when it is sent, but no longer when it arrives. */
  private void sendALateDefault() {
    story.late.hold(NamespaceCommand.WithoutAdmin.class);
    CompletableFuture<Boolean> late =
        story.start(story.anyNode(), store -> setDefault(COMPLIANCE, 20).accept(store.withAdmin(false)));
    story.expect(() -> story.late.countHeld(NamespaceCommand.WithoutAdmin.class) > 0, "the writer sends no command");
    asAdmin(setDefault(COMPLIANCE, 30));
    List<NamespaceReply> before = locks();
    story.world.kernel().await(story.late.release(NamespaceCommand.WithoutAdmin.class));
    require(!story.world.kernel().await(late) && locks().equals(before), DEFAULTS_STAY, "a late command has left %s", locks());
  }

  private void lockBeyondTheLimit() {
    expectRefusal(WITHIN_LIMIT, setDefault(COMPLIANCE, LIMIT_DAYS + 1));
    asAdmin(removeDefault());
    lockingCalls(GOVERNANCE, 10 * LIMIT_DAYS).forEach(this::asWriter);
    lockingCalls(COMPLIANCE, LIMIT_DAYS).forEach(this::asWriter);
    lockingCalls(COMPLIANCE, LIMIT_DAYS + 1).forEach(call -> expectRefusal(WITHIN_LIMIT, call));
    lockingCalls(COMPLIANCE, LIMIT_DAYS + 1).forEach(this::asAdmin);

    asAdmin(setDefault(COMPLIANCE, 2 * LIMIT_DAYS));
    lockingCalls(COMPLIANCE, 2 * LIMIT_DAYS).forEach(this::asWriter);
    lockingCalls(COMPLIANCE, 2 * LIMIT_DAYS + 1).forEach(call -> expectRefusal(WITHIN_LIMIT, call));
  }

  /** Each call that gives a version this retention. */
  private List<Consumer<ObjectStore>> lockingCalls(LockMode mode, int days) {
    long untilMillis = story.trueMillis() + Duration.ofDays(days).toMillis();
    Traits traits = Traits.NONE.withRetention(Optional.of(new RetentionPeriod(mode, untilMillis)));
    return List.of(store -> put(store, traits), store -> copy(store, traits),
        store -> store.createUpload(OBJECT, new TreeMap<>(), new UploadTraits(traits, Optional.empty())),
        store -> store.versions().amend(OBJECT, Optional.empty(), new Amendment.SetRetention(traits.retention(), false)));
  }

  private static void put(ObjectStore store, Traits traits) {
    try (Draft empty = store.draft(0)) {
      store.put(OBJECT, empty, Optional.empty(), new TreeMap<>(), Condition.NONE, traits);
    }
  }

  private static void copy(ObjectStore store, Traits traits) {
    ObjectInfo source = store.find(OBJECT).object().info();
    store.copy(new NamespaceCommand.Copy(OBJECT, source.version(), source.etag(), OBJECT, new TreeMap<>(), Condition.NONE), false, traits);
  }

  private static Consumer<ObjectStore> setDefault(LockMode mode, int days) {
    return VersionCalls.configure(new BucketSetting.ObjectLock(Optional.of(new DefaultRetention(mode, days, 0))));
  }

  private static Consumer<ObjectStore> removeDefault() {
    return VersionCalls.configure(new BucketSetting.ObjectLock(Optional.empty()));
  }

  private void asAdmin(Consumer<ObjectStore> call) {
    story.expectDone(story.anyNode(), call);
  }

  private void asWriter(Consumer<ObjectStore> call) {
    story.expectDone(story.anyNode(), store -> call.accept(store.withAdmin(false)));
  }

  /** The call is that of a writer. */
  private void expectRefusal(String law, Consumer<ObjectStore> call) {
    List<NamespaceReply> before = locks();
    Answer answer = story.on(story.anyNode(), service -> Answer.of(() -> {
      call.accept(service.objects());
      return "done";
    }));
    require(answer.equals(new Answer.Refused(Refusal.LOCKED)) && locks().equals(before), law,
        "a writer's call ends with %s, and turns %s into %s", answer, before, locks());
  }

  /** The bucket's default, and the current version with its retention. */
  private List<NamespaceReply> locks() {
    return List.of(story.namespace.ask(new NamespaceQuery.GetSetting(Call.BUCKET, BucketSetting.SettingKind.OBJECT_LOCK)),
        story.namespace.ask(new NamespaceQuery.GetVersion(OBJECT, Optional.empty())));
  }
}
