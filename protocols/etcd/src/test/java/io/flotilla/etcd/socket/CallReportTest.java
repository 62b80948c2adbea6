package io.flotilla.etcd.socket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.JsonInput;
import io.flotilla.etcd.wire.LockMessages.UnlockRequest;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.Protobuf;
import io.flotilla.text.RawText;
import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.RequestMonitor;
import io.flotilla.traffic.Usage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CallReportTest {
  private final List<String> served = new ArrayList<>();
  private CallReport report = new CallReport(request -> served.add("%s %s [%s] %d %d %s".formatted(request.kind(),
      request.operation(), request.key(), request.requestBytes(), request.responseBytes(), request.status()).strip()),
      ClientAddress.UNKNOWN);

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      PUT          | {'key':'YQ==','value':'Yg=='}                                              | TIMED Put [a]
      TXN          | {'compare':[{'key':'YQ=='}],'success':[{'request_put':{'key':'Yg=='}}]}    | TIMED Txn [a]
      TXN          | {'success':[{'request_txn':{'success':[{'request_put':{'key':'Yg=='}}]}}]} | TIMED Txn [b]
      TXN          | {'success':[{}]}                                                           | TIMED Txn []
      AUTHENTICATE | {'name':'a','password':'b'}                                                | TIMED Authenticate []
      COMPACT      | {}                                                                         | TIMED Compact []
      COMPACT      | {'physical':true}                                                          | WAITING Compact []
      DEFRAGMENT   | {}                                                                         | WAITING Defragment []
      CAMPAIGN     | {'name':'YQ==','value':'Yg=='}                                             | WAITING Campaign [a]
      """)
  void aCallIsReportedOnceWithItsKey(Method method, String json, String expected) {
    receive(method, json);
    report.onEnded(Code.OK);
    assertThat(served).singleElement().asString().startsWith(expected);
  }

  @Test
  void eachKeyOfATransactionCountsForItsOwnPrefix() {
    RequestMonitor monitor = new RequestMonitor(Duration.ZERO, () -> 0);
    report = new CallReport(monitor, ClientAddress.UNKNOWN);
    receive(Method.TXN, """
        {'compare':[{'key':'YQ=='}], 'success':[{'request_put':{'key':'YQ=='}}, {}, {'request_range':{'key':'Yg=='}}],
         'failure':[{'request_txn':{'failure':[{'request_delete_range':{'key':'Yw=='}}]}}]}""");
    report.onEnded(Code.OK);

    assertThat(monitor.lastMinute().rows()).filteredOn(row -> row.dimension() == Usage.Dimension.PREFIX)
        .map(row -> row.name() + " " + row.requests()).containsExactlyInAnyOrder("a 1", "b 1", "c 1");
  }

  @Test
  void aLateAnswerToACancelledCallDoesNotCount() {
    receive(Method.RANGE, "{'key':'YQ=='}");
    report.onEnded(Code.CANCELLED);
    report.onSent(5);
    report.onEnded(Code.OK);
    assertThat(served).containsExactly("TIMED Range [a] 10 0 CANCELLED");
  }

  @Test
  void eventsCountForThePrefixThatTheWatchersShare() {
    for (String key : List.of("a/b1", "a/b2", "c", "d")) {
      receive(Method.WATCH, "{'create_request':{'key':'%s'}}".formatted(Base64.getEncoder().encodeToString(key.getBytes(UTF_8))));
      report.onSent(5);
    }
    report.onEnded(Code.CANCELLED);
    assertThat(served).containsExactly(
        "WAITING Watch [a/b1] 10 0", "STREAMED Watch [a/b1] 0 5",
        "WAITING Watch [a/b2] 10 0", "STREAMED Watch [a/] 0 5",
        "WAITING Watch [c] 10 0", "STREAMED Watch [] 0 5",
        "WAITING Watch [d] 10 0", "STREAMED Watch [] 0 5");
  }

  @Test
  void aRenewalIsTimedUntilItsAnswerOrTheEndOfItsStream() {
    receive(Method.LEASE_KEEP_ALIVE, "{'ID':1}");
    report.onSent(5);
    receive(Method.LEASE_KEEP_ALIVE, "{'ID':1}");
    report.onEnded(Code.CANCELLED);
    assertThat(served).containsExactly("TIMED LeaseKeepAlive [] 10 5 OK", "TIMED LeaseKeepAlive [] 10 0 CANCELLED");
  }

  @Test
  void aBinaryKeyKeepsItsFirstBytes() {
    byte[] key = new byte[1 << 20];
    key[0] = -1;
    assertThat(RawText.bytesOf(RequestKeys.of(new UnlockRequest(key)).getFirst())).startsWith(-1, 0).hasSizeBetween(201, 1000);
  }

  private void receive(Method method, String json) {
    byte[] message = JsonInput.toProtobuf(method.request(), json.replace('\'', '"').getBytes(UTF_8), 1).getFirst();
    report.onMethod(method);
    report.onReceived(10);
    report.onRequest(Protobuf.decode(method.request(), message, 100));
  }
}
