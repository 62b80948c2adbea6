package io.flotilla.files;

import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.node.FileSettings;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.BucketSetting.SettingKind;
import io.flotilla.files.rules.Lifecycle;
import io.flotilla.files.rules.LifecycleRule;
import java.util.List;
import java.util.Optional;

/** The settings of buckets. Calls block and throw as those of the {@link ObjectStore} do. Thread-safe. */
public final class BucketSettings {
  private final NamespaceCalls calls;

  BucketSettings(NamespaceCalls calls) {
    this.calls = calls;
  }

  public <S extends BucketSetting> Optional<S> find(String bucket, SettingKind kind, Class<S> type) {
    return calls.ask(new NamespaceQuery.GetSetting(bucket, kind), NamespaceReply.Setting.class).setting().map(type::cast);
  }

  public void put(String bucket, BucketSetting setting) {
    calls.changeOnce(new NamespaceCommand.Configure(bucket, setting), "configure " + bucket + setting.kind());
  }

  /** The rules with this node's day and step. */
  public Lifecycle lifecycleOf(List<LifecycleRule> rules) {
    FileSettings node = calls.node().settings();
    return new Lifecycle(rules, node.lifecycleDay(), node.lifecycleStep());
  }

  public void remove(String bucket, SettingKind kind) {
    calls.changeOnce(new NamespaceCommand.Unconfigure(bucket, kind), "unconfigure " + bucket + kind);
  }
}
