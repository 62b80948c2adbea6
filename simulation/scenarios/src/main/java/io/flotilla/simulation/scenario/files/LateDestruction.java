package io.flotilla.simulation.scenario.files;

import io.flotilla.codec.Level;
import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Attempt;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.Listing;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.UploadTraits;
import io.flotilla.files.node.NamespaceClient;
import io.flotilla.files.rules.Traits;
import io.flotilla.files.stream.Draft;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Each destructive command is delayed, and its client repeats it at another node. The thing is created again, and then the old command
 * arrives. The objects are empty and in a bucket of their own, so that the story's model need not know them.
 */
final class LateDestruction {
  private static final String LAW = "Late commands destroy nothing";
  private static final String BUCKET = "again";
  private static final Answer DONE = new Answer.Returned("done");

  private final FileStory story;
  private long calls;

  private LateDestruction(FileStory story) {
    this.story = story;
  }

  static void play(World world) {
    FileStory story = new FileStory(world, Stage.SINGLE_REPLICA);
    story.expect(() -> story.cluster.levels().of(NamespaceClient.GROUP) == Level.HIGHEST, "the namespace stays at a low level");
    LateDestruction late = new LateDestruction(story);
    late.buckets();
    late.objects();
    late.renames();
    late.uploads();
    story.end();
  }

  private void buckets() {
    Consumer<ObjectStore> create = store -> store.createBucket(BUCKET);
    Consumer<ObjectStore> delete = store -> store.deleteBucket(BUCKET);
    run(create);
    delay(delete, DONE, create);
    loseAnswer(delete, create);
    run(put("a"));
    delay(delete, new Answer.Refused(Refusal.BUCKET_NOT_EMPTY), delete("a"));
  }

  private void objects() {
    run(put("a").andThen(put("b")));
    delay(delete("a"), DONE, put("a"));
    delay(put("a"), DONE, put("a"));
    loseAnswer(put("lock", new Condition.IfAbsent()), delete("lock"));
    delay(store -> {
      ObjectInfo source = store.find(name("b")).object().info();
      store.copy(new NamespaceCommand.Copy(name("b"), source.version(), source.etag(), name("a"), new TreeMap<>(),
          Condition.NONE), false, Traits.NONE);
    }, DONE, put("a"));
  }

  private void renames() {
    delay(rename("a", "b"), DONE, put("a"));
    delay(rename("c", "b"), new Answer.Refused(Refusal.NO_SUCH_KEY), put("c"));
    run(put("d/x"));
    delay(rename("d/", "e/"), DONE, delete("e/x").andThen(put("d/x")));
  }

  private void uploads() {
    long first = story.on(story.anyNode(), service -> begin(service.objects()));
    delay(store -> store.abortUpload(name("a"), first), DONE, LateDestruction::begin);
    long second = story.on(story.anyNode(), service -> begin(service.objects()));
    loseAnswer(store -> store.abortUpload(name("a"), second), LateDestruction::begin);
  }

  /** The first attempt arrives last. */
  private void delay(Consumer<ObjectStore> call, Answer ofRetry, Consumer<ObjectStore> createAgain) {
    calls++;
    story.late.hold(NamespaceCommand.Attempted.class);
    story.world.kernel().go("stalled client", () -> send(1, call));
    story.expect(() -> story.late.countHeld(NamespaceCommand.Attempted.class) > 0, "the first attempt sends no command");
    story.late.stopHolding(NamespaceCommand.Attempted.class);
    attempt(2, call, ofRetry);
    run(createAgain);
    expectNoChange(() -> story.world.kernel().await(story.late.release(NamespaceCommand.Attempted.class)));
  }

  /** The first attempt succeeds, but its client does not learn that. */
  private void loseAnswer(Consumer<ObjectStore> call, Consumer<ObjectStore> createAgain) {
    calls++;
    attempt(1, call, DONE);
    attempt(2, call, DONE);
    run(createAgain);
    expectNoChange(() -> attempt(3, call, DONE));
  }

  private void attempt(int number, Consumer<ObjectStore> call, Answer expected) {
    Answer answer = story.on(nodeOf(number), _ -> send(number, call));
    story.world.check(answer.equals(expected), LAW, "attempt %d of call %d ends with %s, not %s", number, calls, answer, expected);
  }

  private Answer send(int number, Consumer<ObjectStore> call) {
    return Answer.of(() -> {
      call.accept(story.service(nodeOf(number)).objects().during(Optional.of(new Attempt(new UUID(0, calls), number))));
      return "done";
    });
  }

  private Node nodeOf(int attempt) {
    List<Node> nodes = story.running();
    return nodes.get((story.variant(nodes.size()) + attempt) % nodes.size());
  }

  private void expectNoChange(Runnable lateAttempt) {
    Answer before = content();
    lateAttempt.run();
    Answer after = content();
    story.world.check(after.equals(before), LAW, "a late attempt of call %d changes %s into %s", calls, before, after);
  }

  /** Has the versions of the objects, and the ids of the uploads. */
  private Answer content() {
    Listing all = new Listing(BUCKET, "", "", "", Listing.MAX_ITEMS);
    return story.on(story.anyNode(),
        service -> Answer.of(() -> service.objects().list(all) + " " + service.objects().listUploads(all, Optional.empty())));
  }

  private void run(Consumer<ObjectStore> call) {
    story.on(story.anyNode(), service -> {
      call.accept(service.objects());
      return DONE;
    });
  }

  private static Consumer<ObjectStore> put(String key) {
    return put(key, Condition.NONE);
  }

  private static Consumer<ObjectStore> put(String key, Condition condition) {
    return store -> {
      try (Draft empty = store.draft(0)) {
        store.put(name(key), empty, Optional.empty(), new TreeMap<>(), condition);
      }
    };
  }

  private static Consumer<ObjectStore> delete(String key) {
    return store -> store.delete(List.of(new NamespaceCommand.Deletion(name(key), Condition.NONE)));
  }

  private static Consumer<ObjectStore> rename(String source, String target) {
    return store -> store.rename(name(source), Condition.NONE, name(target), Condition.NONE, Optional.empty());
  }

  private static long begin(ObjectStore store) {
    return store.createUpload(name("a"), new TreeMap<>(), UploadTraits.NONE).id();
  }

  private static ObjectName name(String key) {
    return new ObjectName(BUCKET, key);
  }
}
