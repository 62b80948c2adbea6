package io.flotilla.simulation.scenario.files;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Attempt;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.Stamp;
import io.flotilla.files.namespace.UploadTraits;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.simulation.scenario.QuotaCalls;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/** Two buckets with quotas. The laws of the other scenarios know only one bucket, so only the law of meters is on. */
final class QuotaScenario {
  private static final String FIRST = "s3://" + Call.BUCKET;
  private static final String OTHER_BUCKET = "other";
  private static final String OTHER = "s3://" + OTHER_BUCKET;
  private static final int BYTES = 100;

  private final FileStory story;
  private final Node node;
  private final QuotaCalls quotas;

  QuotaScenario(World world) {
    world.quotas().turnOn();
    story = new FileStory(world, Stage.REPLICATED.withConfig("flotilla.files.upload-lifetime = 1 h"));
    story.checkWith(_ -> { });
    node = story.anyNode();
    quotas = new QuotaCalls(world, story.cluster, node.id());
  }

  void play() {
    story.expectDone(node, store -> store.createBucket(OTHER_BUCKET));
    story.expectDone(node, VersionCalls.configure(new BucketSetting.Versioning(true)));
    story.expectDone(node, put(Call.nameOf("v")));
    story.expectDone(node, put(Call.nameOf("v")));
    quotas.limitBytes(FIRST, 4 * BYTES);
    quotas.limitBytes(OTHER, 2 * BYTES);
    quotas.expectUse(FIRST, 2 * BYTES, 2);
    uploadFillsQuota();
    story.expectDone(node, store -> store.createBucket("third"));
    quotas.limitBytes("s3://third", 2 * BYTES);
    folderChangesBucket();
    uploadTakesLastKey();
    versionsStayBounded();
    replacementsCountTheirDifference();
    receiptsComeFirst();
  }

  private void versionsStayBounded() {
    ObjectName name = Call.nameOf("more");
    Body body = newBody();
    UUID call = new UUID(0, 1);
    story.expectDone(node, during(new Attempt(call, 1), put(name, body)));
    quotas.expectUse(FIRST, 4 * BYTES, 4);

    story.expectDone(node, during(new Attempt(call, 2), put(name, body)));
    expectRefusal(put(name, body));
    expectRefusal(during(new Attempt(new UUID(0, 2), 2), put(name)));
    for (String key : List.of("absent", "more", "more")) {
      story.expectDone(node, store -> store.delete(List.of(new NamespaceCommand.Deletion(Call.nameOf(key), Condition.NONE))));
    }
    story.world.advance(QuotaCalls.SOON);
    quotas.expectUse(FIRST, 4 * BYTES, 5);
  }

  private void replacementsCountTheirDifference() {
    ObjectName name = new ObjectName("third", "c/x");
    story.expectDone(node, put(name));
    expectRefusal(put(name, Body.random(story.world.random(), BYTES + 1)));
    expectAnswer(Refusal.CONDITION_FAILED,
        store -> newBody().write(store, draft -> store.put(name, draft, Optional.empty(), new TreeMap<>(), new Condition.IfAbsent())));
    story.expectDone(node, rename(new ObjectName(OTHER_BUCKET, "a/z"), name));

    long id = story.on(node, service -> service.objects().createUpload(name, new TreeMap<>(), UploadTraits.NONE).id());
    story.expectDone(node, putPart(name, id, 1));
    quotas.expectUse("s3://third", 3 * BYTES, 3);
    story.expectDone(node, putPart(name, id, 1));
    expectRefusal(putPart(name, id, 2));
  }

  private void receiptsComeFirst() {
    Body record = newBody();
    story.expectDone(node, store -> store.createBucket("logs"));
    quotas.limitBytes("s3://logs", BYTES);
    story.expectDone(node, append(record, 1));
    quotas.expectUse("s3://logs", BYTES, 1);

    story.expectDone(node, append(record, 1));
    expectRefusal(append(record, 2));
  }

  private void uploadTakesLastKey() {
    quotas.limitKeys(OTHER, 2);
    ObjectName name = new ObjectName(OTHER_BUCKET, "upload");
    long id = story.on(node, service -> service.objects().createUpload(name, new TreeMap<>(), UploadTraits.NONE).id());
    quotas.expectUse(OTHER, BYTES, 2);
    expectRefusal(put(name));
    story.expectDone(node, putPart(name, id, 1));
  }

  private void uploadFillsQuota() {
    ObjectName name = Call.nameOf("upload");
    long id = story.on(node, service -> service.objects().createUpload(name, new TreeMap<>(), UploadTraits.NONE).id());
    for (int number : List.of(1, 1, 2)) {
      story.expectDone(node, putPart(name, id, number));
    }
    quotas.expectUse(FIRST, 4 * BYTES, 3);
    expectRefusal(put(Call.nameOf("more")));
    story.expectDone(node, store -> store.abortUpload(name, id));
    quotas.expectUse(FIRST, 2 * BYTES, 2);
    story.expectDone(node, put(Call.nameOf("more")));
  }

  private void folderChangesBucket() {
    ObjectName source = new ObjectName(OTHER_BUCKET, "a/");
    ObjectName target = new ObjectName("third", "b/");
    story.expectDone(node, put(new ObjectName(OTHER_BUCKET, "a/x")));
    story.expectDone(node, put(new ObjectName(OTHER_BUCKET, "a/y")));
    quotas.expectUse(OTHER, 2 * BYTES, 2);
    story.expectDone(node, rename(source, target));
    quotas.expectUse(OTHER, 0, 0);
    quotas.expectUse("s3://third", 2 * BYTES, 2);
    story.expectDone(node, put(new ObjectName(OTHER_BUCKET, "a/z")));
    expectRefusal(rename(source, new ObjectName("third", "c/")));
    story.expectDone(node, rename(target, new ObjectName("third", "c/")));
  }

  private Body newBody() {
    return Body.random(story.world.random(), BYTES);
  }

  private Consumer<ObjectStore> put(ObjectName name) {
    return put(name, newBody());
  }

  private static Consumer<ObjectStore> put(ObjectName name, Body body) {
    return store -> body.write(store, draft -> store.put(name, draft, Optional.empty(), new TreeMap<>(), Condition.NONE));
  }

  private Consumer<ObjectStore> putPart(ObjectName name, long id, int number) {
    return store -> newBody().write(store, draft -> store.putPart(name, id, number, draft, Optional.empty()));
  }

  private static Consumer<ObjectStore> append(Body record, long sequence) {
    ObjectName log = new ObjectName("logs", "today");
    Optional<Stamp> stamp = Optional.of(new Stamp(new UUID(0, 3), sequence));
    return store -> record.write(store, draft -> store.append(log, draft, new TreeMap<>(), Condition.NONE, Optional.empty(), stamp));
  }

  private static Consumer<ObjectStore> during(Attempt attempt, Consumer<ObjectStore> call) {
    return store -> call.accept(store.during(Optional.of(attempt)));
  }

  private static Consumer<ObjectStore> rename(ObjectName source, ObjectName target) {
    return store -> store.rename(source, Condition.NONE, target, Condition.NONE, Optional.empty());
  }

  private void expectRefusal(Consumer<ObjectStore> call) {
    expectAnswer(Refusal.QUOTA_EXCEEDED, call);
  }

  private void expectAnswer(Refusal refusal, Consumer<ObjectStore> call) {
    Answer answer = story.on(node, service -> Answer.of(() -> {
      call.accept(service.objects());
      return "";
    }));
    require(answer.equals(new Answer.Refused(refusal)), QuotaCalls.LAW, "a full quota answers %s", answer);
  }
}
