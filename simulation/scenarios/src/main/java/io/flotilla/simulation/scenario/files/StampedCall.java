package io.flotilla.simulation.scenario.files;

import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.FolderName;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.Stamp;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** A change that its client may begin again at any node. All attempts together take effect at most once. */
sealed interface StampedCall extends Call.Change {
  Stamp stamp();

  /** The tag of an attempt travels in the stamp's lifetime, which is longer than any run. */
  default Optional<Stamp> stampWith(String tag) {
    Duration lifetime = stamp().lifetime().plusMillis(Integer.toUnsignedLong(tag.hashCode()));
    return Optional.of(new Stamp(stamp().session(), stamp().sequence(), lifetime));
  }

  @Override
  default boolean isSentAs(NamespaceCommand command, String tag) {
    return command instanceof NamespaceCommand.Repeatable repeatable && repeatable.stamp().equals(stampWith(tag));
  }

  record Append(String key, Body body, Condition condition, Optional<Long> offset, Stamp stamp) implements StampedCall {
    @Override
    public String run(Client client) {
      return body.write(client.store(), draft -> {
        client.dawdle().run();
        return client.store().append(Call.nameOf(key), draft, client.headers(), condition, offset, stampWith(client.tag())).toString();
      });
    }

    @Override
    public String applyTo(SortedMap<String, Body> model) {
      Call.check(model, key, condition);
      Body before = model.getOrDefault(key, Body.NONE);
      if (offset.isPresent() && offset.get() != before.sizeBytes()) {
        throw Refusal.WRONG_OFFSET.because("%s has %s", key, before);
      }
      Body after = before.followedBy(body);
      model.put(key, after);
      return new NamespaceReply.Appended(before.sizeBytes(), after.sizeBytes(), after.etag()).toString();
    }

    @Override
    public boolean mayMeet(Refusal refusal) {
      return refusal == Refusal.CHUNK_SEALED;
    }
  }

  record Rename(String source, String target, Condition ofTarget, Stamp stamp) implements StampedCall {
    @Override
    public String run(Client client) {
      client.store().rename(Call.nameOf(source), Condition.NONE, Call.nameOf(target), ofTarget, stampWith(client.tag()));
      return "renamed";
    }

    @Override
    public String applyTo(SortedMap<String, Body> model) {
      if (source.endsWith("/") != target.endsWith("/")) {
        throw Refusal.INVALID_TARGET.because("only one of %s and %s is a folder", source, target);
      }
      Call.check(model, target, ofTarget);
      if (source.endsWith("/")) {
        moveFolder(model);
      } else {
        Call.check(model, source, new Condition.IfPresent());
        model.put(target, model.remove(source));
      }
      return "renamed";
    }

    private void moveFolder(SortedMap<String, Body> model) {
      Map<String, Body> moved = copiesOf(model, source, target);
      if (target.startsWith(source)) {
        throw Refusal.INVALID_TARGET.because("%s lies within %s", target, source);
      }
      checkNewFolder(model, target);
      model.keySet().removeIf(key -> key.startsWith(source));
      model.putAll(moved);
    }
  }

  /** An empty source is the whole bucket. */
  record Snapshot(String source, String target, Stamp stamp) implements StampedCall {
    @Override
    public String run(Client client) {
      return client.store().snapshot(new FolderName(BUCKET, source), Call.nameOf(target), stampWith(client.tag())) + " objects";
    }

    @Override
    public String applyTo(SortedMap<String, Body> model) {
      checkNewFolder(model, target);
      Map<String, Body> copies = copiesOf(model, source, target);
      if (copies.keySet().stream().anyMatch(key -> key.getBytes(StandardCharsets.UTF_8).length > ObjectName.MAX_KEY_BYTES)) {
        throw Refusal.KEY_TOO_LONG.because("a key does not fit into %s", target);
      }
      model.putAll(copies);
      return copies.size() + " objects";
    }
  }

  private static Map<String, Body> copiesOf(Map<String, Body> model, String source, String target) {
    Map<String, Body> copies = model.keySet().stream().filter(key -> key.startsWith(source))
        .collect(Collectors.toMap(key -> target + key.substring(source.length()), model::get));
    if (copies.isEmpty()) {
      throw Refusal.NO_SUCH_KEY.because("the model has nothing in %s", source);
    }
    return copies;
  }

  private static void checkNewFolder(SortedMap<String, Body> model, String folder) {
    if (model.keySet().stream().anyMatch(key -> key.startsWith(folder))) {
      throw Refusal.FOLDER_EXISTS.because("the model has objects in %s", folder);
    }
  }
}
