package io.flotilla.etcd.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.codec.Level;
import io.flotilla.etcd.store.Bounds;
import io.flotilla.etcd.store.EtcdCommand;
import io.flotilla.etcd.store.EtcdMachine;
import io.flotilla.etcd.store.EtcdReply;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Operation;
import io.flotilla.etcd.store.PageLimits;
import io.flotilla.etcd.store.Transaction;
import io.flotilla.etcd.store.Write;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class EtcdGroupTest {
  @Test
  void aRestrictedWriteMayNotUseALeaseWithForeignKeys() {
    EtcdMachine machine = new EtcdMachine(PageLimits.USUAL);
    machine.useLevel(Level.FLOOR);
    GroupClient leader = request -> completedFuture(new GroupReply.Answered(
        machine.commandCheck().refusalOf(request.payload()).orElseGet(() -> machine.apply(1, 0, request.payload()))));
    byte[] foreign = {1};
    byte[] own = {2};
    List<Write> writes = List.of(new Write.Grant(1, 60), Transaction.of(new Operation.Put(foreign, foreign, 1)),
        new Write.Restricted(Transaction.of(new Operation.Put(own, own, 1)), List.of(KeySpan.only(own))));

    EtcdReply reply = new EtcdGroup(leader, Duration.ofSeconds(1))
        .send(new EtcdCommand.Batch(1, 1, Bounds.USUAL, writes), true).toCompletableFuture().join();

    assertThat(((EtcdReply.Outcomes) reply).outcomes()).map(each -> each.getClass().getSimpleName())
        .containsExactly("Accepted", "Executed", "Refused");
  }
}
