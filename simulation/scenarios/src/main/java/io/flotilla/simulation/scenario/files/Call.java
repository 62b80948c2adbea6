package io.flotilla.simulation.scenario.files;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.Listing;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.UploadTraits;
import io.flotilla.files.rules.Traits;
import io.flotilla.files.stream.ObjectStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A client's call, once on the real store and once on a sorted map. Both return equal texts, or throw the same refusal. */
sealed interface Call {
  String BUCKET = "b";
  Listing ALL = new Listing(BUCKET, "", "", "", Listing.MAX_ITEMS);
  Comparator<String> KEY_ORDER = Comparator.comparing(key -> key.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);

  /** {@code tag} is unique, and lets a change recognize its command. {@code dawdle} lets a slow client wait in the middle of its call. */
  record Client(ObjectStore store, String tag, Runnable dawdle) {
    SortedMap<String, String> headers() {
      return new TreeMap<>(Map.of(tag, ""));
    }
  }

  String run(Client client);

  String applyTo(SortedMap<String, Body> model);

  /** Whether this refusal depends on timing, so that the model cannot predict it. The call then has no effect. */
  default boolean mayMeet(Refusal refusal) {
    return false;
  }

  /** A call that takes effect with one command, or begins a snapshot with it. */
  sealed interface Change extends Call permits Put, Copy, Delete, Upload, StampedCall {
    boolean isSentAs(NamespaceCommand command, String tag);
  }

  /** Skips this share of the object, and reads the rest. */
  record Get(String key, double skippedShare) implements Call {
    @Override
    public String run(Client client) {
      NamespaceReply.Found found = client.store.find(nameOf(key));
      ObjectInfo info = found.object().info();
      int from = skipped((int) info.sizeBytes());
      try (ObjectStream stream = client.store.read(found, from, info.sizeBytes() - from)) {
        client.dawdle.run();
        LendingOutput bytes = new LendingOutput((int) info.sizeBytes() - from);
        stream.transferTo(bytes);
        return info.etag() + " " + Arrays.hashCode(bytes.toByteArray());
      } catch (IOException unexpected) {
        throw new UncheckedIOException(unexpected);
      }
    }

    @Override
    public String applyTo(SortedMap<String, Body> model) {
      byte[] bytes = existing(model, key).bytes();
      return model.get(key).etag() + " " + Arrays.hashCode(Arrays.copyOfRange(bytes, skipped(bytes.length), bytes.length));
    }

    private int skipped(int sizeBytes) {
      return (int) (sizeBytes * skippedShare);
    }

    @Override
    public boolean mayMeet(Refusal refusal) {
      return refusal == Refusal.UNREADABLE;
    }
  }

  record ListPage(Listing listing) implements Call {
    @Override
    public String run(Client client) {
      NamespaceReply.ObjectPage page = client.store.list(listing);
      return page.objects().stream().map(object -> object.key() + "=" + object.etag()).toList() + " " + page.commonPrefixes() + page.next();
    }

    @Override
    public String applyTo(SortedMap<String, Body> model) {
      List<String> all = model.keySet().stream().filter(key -> key.startsWith(listing.prefix())).map(key -> commonPrefixOf(key).orElse(key))
          .filter(item -> KEY_ORDER.compare(item, listing.after()) > 0).distinct().toList();
      Map<Boolean, List<String>> isPrefix =
          all.stream().limit(listing.maxItems()).collect(Collectors.partitioningBy(item -> commonPrefixOf(item).isPresent()));
      Optional<String> next = all.size() > listing.maxItems() ? Optional.of(all.get(listing.maxItems() - 1)) : Optional.empty();
      return isPrefix.get(false).stream().map(key -> key + "=" + model.get(key).etag()).toList() + " " + isPrefix.get(true) + next;
    }

    private Optional<String> commonPrefixOf(String key) {
      int at = listing.delimiter().isEmpty() ? -1 : key.indexOf(listing.delimiter(), listing.prefix().length());
      return at < 0 ? Optional.empty() : Optional.of(key.substring(0, at) + listing.delimiter());
    }
  }

  record Put(String key, Body body, Condition condition) implements Change {
    @Override
    public String run(Client client) {
      return body.write(client.store, draft -> {
        client.dawdle.run();
        return client.store.put(nameOf(key), draft, Optional.empty(), client.headers(), condition).info().etag();
      });
    }

    @Override
    public String applyTo(SortedMap<String, Body> model) {
      check(model, key, condition);
      model.put(key, body);
      return body.etag();
    }

    @Override
    public boolean isSentAs(NamespaceCommand command, String tag) {
      return command instanceof NamespaceCommand.Put put && put.headers().containsKey(tag);
    }

    @Override
    public boolean mayMeet(Refusal refusal) {
      return refusal == Refusal.CHUNK_SEALED;
    }
  }

  record Copy(String source, String target, Condition condition) implements Change {
    @Override
    public String run(Client client) {
      ObjectInfo found = client.store.find(nameOf(source)).object().info();
      client.dawdle.run();
      NamespaceCommand.Copy copy =
          new NamespaceCommand.Copy(nameOf(source), found.version(), found.etag(), nameOf(target), client.headers(), condition);
      return client.store.copy(copy, false, Traits.NONE).info().etag();
    }

    @Override
    public String applyTo(SortedMap<String, Body> model) {
      Body original = existing(model, source);
      return new Put(target, new Body(original.bytes(), original.etag()), condition).applyTo(model);
    }

    @Override
    public boolean isSentAs(NamespaceCommand command, String tag) {
      return command instanceof NamespaceCommand.Copy copy && copy.headers().containsKey(tag);
    }

    @Override
    public boolean mayMeet(Refusal refusal) {
      return refusal == Refusal.SOURCE_CHANGED;
    }
  }

  /** Its tag travels as a second key, which does not exist. */
  record Delete(String key, Condition condition) implements Change {
    @Override
    public String run(Client client) {
      client.store.delete(deletions(client.tag)).getFirst().refusal().ifPresent(refusal -> {
        throw refusal.because("%s stays", key);
      });
      return "deleted";
    }

    @Override
    public String applyTo(SortedMap<String, Body> model) {
      check(model, key, condition);
      model.remove(key);
      return "deleted";
    }

    @Override
    public boolean isSentAs(NamespaceCommand command, String tag) {
      return command.equals(new NamespaceCommand.Delete(deletions(tag)));
    }

    private List<NamespaceCommand.Deletion> deletions(String tag) {
      return List.of(new NamespaceCommand.Deletion(nameOf(key), condition), new NamespaceCommand.Deletion(nameOf(tag), Condition.NONE));
    }
  }

  /** A whole upload, whose last part must be unique. That part is also sent as one that is replaced, and as one that stays unused. */
  record Upload(String key, List<Body> parts, Condition condition) implements Change {
    @Override
    public String run(Client client) {
      long id = client.store.createUpload(nameOf(key), client.headers(), UploadTraits.NONE).id();
      BiFunction<Integer, Body, NamespaceCommand.PartTag> send = (number, part) -> new NamespaceCommand.PartTag(number,
          part.write(client.store, draft -> client.store.putPart(nameOf(key), id, number, draft, Optional.empty()).etag()));
      var _ = send.apply(1, parts.getLast());
      var _ = send.apply(parts.size() + 1, parts.getLast());
      List<NamespaceCommand.PartTag> tags = IntStream.range(0, parts.size()).mapToObj(i -> send.apply(i + 1, parts.get(i))).toList();
      client.dawdle.run();
      return client.store.completeUpload(nameOf(key), id, tags, Optional.empty(), condition).info().etag();
    }

    @Override
    public String applyTo(SortedMap<String, Body> model) {
      return new Put(key, Body.ofParts(parts), condition).applyTo(model);
    }

    @Override
    public boolean isSentAs(NamespaceCommand command, String tag) {
      return command instanceof NamespaceCommand.CompleteUpload complete && complete.parts().getLast().etag().equals(parts.getLast().etag());
    }

    @Override
    public boolean mayMeet(Refusal refusal) {
      return refusal == Refusal.CHUNK_SEALED || refusal == Refusal.NO_SUCH_UPLOAD;
    }
  }

  static ObjectName nameOf(String key) {
    return new ObjectName(BUCKET, key);
  }

  private static Body existing(SortedMap<String, Body> model, String key) {
    return Optional.ofNullable(model.get(key)).orElseThrow(() -> Refusal.NO_SUCH_KEY.because("the model lacks %s", key));
  }

  static void check(SortedMap<String, Body> model, String key, Condition condition) {
    boolean holds = switch (condition) {
      case Condition.Always _ -> true;
      case Condition.IfAbsent _ -> !model.containsKey(key);
      case Condition.IfPresent _ -> existing(model, key) != null;
      case Condition.IfMatch(var etags) -> etags.contains(existing(model, key).etag());
      case Condition.Guarded _ -> throw new IllegalArgumentException("the model has no versions");
    };
    if (!holds) {
      throw Refusal.CONDITION_FAILED.because("%s does not hold for %s", condition, key);
    }
  }
}
