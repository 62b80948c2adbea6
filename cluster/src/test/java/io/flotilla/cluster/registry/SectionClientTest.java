package io.flotilla.cluster.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.access.S3SecretsMachine;
import io.flotilla.cluster.backup.BackupNotesMachine;
import io.flotilla.cluster.backup.PartialBackupMachine;
import io.flotilla.cluster.check.LastChecksMachine;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.metering.QuotaMachine;
import io.flotilla.cluster.register.EpochMachine;
import io.flotilla.codec.Level;
import io.flotilla.codec.Since;
import io.flotilla.raft.machine.LevelProtocol;
import io.flotilla.raft.machine.LeveledStateMachine;
import io.flotilla.raft.machine.SectionedStateMachine;
import io.flotilla.raft.machine.StateMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SectionClientTest {
  private final List<GroupRequest> sent = new ArrayList<>();
  private final StateMachine meta = new LeveledStateMachine(new SectionedStateMachine(new RegistryStateMachine(),
      Map.of(MetaSection.QUOTAS.tag(), new QuotaMachine(() -> { }))), 5);
  private final SectionClient client = new SectionClient(request -> {
    sent.add(request);
    return CompletableFuture.completedFuture(new GroupReply.Answered(meta.query(request.payload()).orElseThrow()));
  }, MetaSection.QUOTAS, Duration.ofSeconds(1));

  @Test
  void belowItsLevelASectionGetsNothing() {
    assertThat(client.isLevelTooLow()).isFalse();

    assertThat(read()).isEqualTo(new SectionReply.LevelTooLow<>(6, 5));
    assertThat(client.isLevelTooLow()).isTrue();
    assertThat(sent).singleElement().matches(request -> Arrays.equals(request.payload(), LevelProtocol.query()));
  }

  @Test
  void onceTheLevelIsReachedItIsNotAskedAgain() {
    read();
    meta.apply(1, 0, LevelProtocol.raise(6, Optional.empty()));
    assertThat(read()).isInstanceOf(SectionReply.Answered.class);
    sent.clear();

    read();

    assertThat(sent).hasSize(1);
  }

  @Test
  void theTableHasTheLevelsOfTheMachines() {
    Map<MetaSection, Class<?>> machines = Map.of(MetaSection.S3_SECRETS, S3SecretsMachine.class, MetaSection.EPOCH, EpochMachine.class,
        MetaSection.BACKUP_NOTES, BackupNotesMachine.class, MetaSection.PARTIAL_BACKUP, PartialBackupMachine.class,
        MetaSection.LAST_CHECKS, LastChecksMachine.class, MetaSection.QUOTAS, QuotaMachine.class);

    assertThat(MetaSection.values()).allMatch(section ->
        section.level == (machines.containsKey(section) ? machines.get(section).getAnnotation(Since.class).value() : Level.FIRST))
        .extracting(MetaSection::tag).doesNotHaveDuplicates();
  }

  private SectionReply<byte[]> read() {
    return client.read(bytes -> bytes).toCompletableFuture().join();
  }
}
