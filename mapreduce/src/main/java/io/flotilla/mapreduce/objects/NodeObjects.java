package io.flotilla.mapreduce.objects;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.Listing;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.stream.Draft;
import io.flotilla.files.stream.ObjectStream;
import io.flotilla.mapreduce.job.ObjectPlace;
import io.flotilla.mapreduce.job.ObjectVersion;
import io.flotilla.text.FileKind;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** The objects of jobs in a node's file store. If {@code store} is empty, each call says that the node's files are off. */
public record NodeObjects(String node, Optional<ObjectStore> store) implements JobObjects {
  /** For a process without a file store. */
  public static final JobObjects OFF = new NodeObjects("this node", Optional.empty());

  private static final String JOB_HEADER = "x-amz-meta-flotilla-job";

  @Override
  public Optional<Owned> find(ObjectPlace place) throws ObjectException {
    return lookUp(place).map(found -> new Owned(versionOf(place, found), found.object().info().headers().getOrDefault(JOB_HEADER, "")));
  }

  @Override
  public InputStream read(ObjectVersion object, long firstByte) throws ObjectException {
    ObjectPlace place = object.place();
    NamespaceReply.Found found = lookUp(place).filter(now -> isSameOrLonger(now.object().info(), object))
        .orElseThrow(() -> ObjectException.changed(place));
    ObjectStream stream = call(place, files -> files.read(found, firstByte, object.sizeBytes() - firstByte));
    return new BulkInput() {
      @Override
      public int read(byte[] into, int offset, int length) throws ObjectException {
        return StoreCalls.once(place, () -> stream.read(into, offset, length));
      }

      @Override
      public void close() {
        stream.close();
      }
    };
  }

  private static boolean isSameOrLonger(ObjectInfo now, ObjectVersion planned) {
    return now.version() == planned.version() && now.sizeBytes() >= planned.sizeBytes();
  }

  @Override
  public NewObject create(ObjectPlace place, Owned guard) throws ObjectException {
    Draft draft = call(place, files -> files.draft(Long.MAX_VALUE));
    return new NewObject() {
      @Override
      public void write(byte[] bytes, int length) throws ObjectException {
        StoreCalls.once(place, () -> {
          draft.write(bytes, 0, length);
          return length;
        });
      }

      @Override
      public void commit() throws ObjectException {
        StoreCalls.once(place, () -> putIfAbsent(place, draft, guard.jobId(), Optional.of(guard.object())));
      }

      @Override
      public void close() {
        draft.close();
      }
    };
  }

  @Override
  public List<ObjectPlace> list(ObjectPlace prefix, Predicate<ObjectPlace> isWanted, int limit) throws ObjectException {
    List<ObjectPlace> wanted = new ArrayList<>();
    Optional<String> after = Optional.of("");
    while (after.isPresent() && wanted.size() < limit) {
      Listing listing = new Listing(prefix.bucket(), prefix.key(), "", after.get(), limit - wanted.size());
      NamespaceReply.ObjectPage page = call(prefix, files -> files.list(listing));
      page.objects().stream().map(object -> new ObjectPlace(prefix.bucket(), object.key())).filter(isWanted).forEach(wanted::add);
      after = page.next();
    }
    return wanted;
  }

  @Override
  public Layout layoutOf(ObjectPlace place) throws ObjectException {
    NamespaceReply.Found found = lookUp(place).orElseThrow(() -> ObjectException.changed(place));
    Map<Long, List<String>> chains = call(place, files -> files.chainsOf(found));
    List<Extent> extents = found.object().pieces().stream()
        .map(piece -> new Extent(piece.length(), Set.copyOf(chains.getOrDefault(piece.chunk(), List.of())))).toList();
    return new Layout(versionOf(place, found), call(place, files -> headOf(files, found)), extents);
  }

  private static byte[] headOf(ObjectStore files, NamespaceReply.Found found) {
    byte[] head = new byte[(int) Math.min(FileKind.HEAD_BYTES, found.object().info().sizeBytes())];
    try (ObjectStream stream = files.read(found, 0, head.length)) {
      for (int filled = 0; filled < head.length; ) {
        filled += stream.read(head, filled, head.length - filled);
      }
    }
    return head;
  }

  @Override
  public void mark(ObjectPlace place, String jobId, Optional<ObjectVersion> guard) throws ObjectException {
    call(place, files -> {
      try (Draft empty = files.draft(0)) {
        return putIfAbsent(place, empty, jobId, guard);
      }
    });
  }

  @Override
  public void delete(ObjectVersion object) throws ObjectException {
    NamespaceCommand.Deletion deletion = new NamespaceCommand.Deletion(nameOf(object.place()), guarded(object, Condition.NONE));
    call(object.place(), files -> files.delete(List.of(deletion)));
  }

  private Optional<ObjectInfo> putIfAbsent(ObjectPlace place, Draft draft, String jobId, Optional<ObjectVersion> guard) {
    Condition absent = new Condition.IfAbsent();
    Condition condition = guard.map(object -> guarded(object, absent)).orElse(absent);
    SortedMap<String, String> headers = new TreeMap<>(Map.of(JOB_HEADER, jobId));
    return StoreCalls.unless(Set.of(Refusal.CONDITION_FAILED, Refusal.GUARD_CHANGED),
        () -> store.orElseThrow().put(nameOf(place), draft, Optional.empty(), headers, condition).info());
  }

  private Optional<NamespaceReply.Found> lookUp(ObjectPlace place) throws ObjectException {
    return call(place, files -> StoreCalls.unless(Set.of(Refusal.NO_SUCH_KEY), () -> files.find(nameOf(place))));
  }

  private <T> T call(ObjectPlace place, Function<ObjectStore, T> call) throws ObjectException {
    ObjectStore files = store.orElseThrow(() -> StoreCalls.failure(place,
        "files are off on %s; use 'flotilla up --files', or set flotilla.files.enabled = on for each node".formatted(node), true));
    return StoreCalls.patiently(place, () -> call.apply(files));
  }

  private static Condition guarded(ObjectVersion guard, Condition inner) {
    return new Condition.Guarded(nameOf(guard.place()), guard.version(), inner);
  }

  private static ObjectVersion versionOf(ObjectPlace place, NamespaceReply.Found found) {
    return new ObjectVersion(place, found.object().info().version(), found.object().info().sizeBytes());
  }

  private static ObjectName nameOf(ObjectPlace place) {
    return new ObjectName(place.bucket(), place.key());
  }
}
