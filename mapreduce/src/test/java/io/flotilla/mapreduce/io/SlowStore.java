package io.flotilla.mapreduce.io;

import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A store that answers when the test decides. The output of job-1 in it has no {@link KeyLists}.
 *
 * @param asked completes with the first request
 * @param reply the reply to all requests
 */
public record SlowStore(CompletableFuture<KvRequest> asked, CompletableFuture<KvReply> reply) implements KvClient {
  public SlowStore() {
    this(new CompletableFuture<>(), new CompletableFuture<>());
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest request) {
    if (request instanceof KvRequest.Get(var key, _) && key.toString().endsWith(OutputKeys.MARKER + "/")) {
      return CompletableFuture.completedFuture(new KvReply.NotFound());
    }
    if (request instanceof KvRequest.Get(var key, _) && key.toString().endsWith(OutputKeys.MARKER)) {
      return CompletableFuture.completedFuture(new KvReply.Found("job-1".getBytes(StandardCharsets.UTF_8), 1, 1));
    }
    asked.complete(request);
    return reply;
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest.Write write, SessionStamp stamp) {
    return execute(write);
  }

  @Override
  public void close() {}
}
