package io.flotilla.mapreduce.engine;

import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.SessionStamp;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Gives a child access to the store. The child is not part of the cluster, so its node forwards the requests. */
final class StoreOfNode implements KvClient {
  private final Consumer<ChildMessage.AskStore> node;
  private final AtomicLong numbers = new AtomicLong();
  private final Map<Long, CompletableFuture<KvAnswer>> waiting = new ConcurrentHashMap<>();

  StoreOfNode(Consumer<ChildMessage.AskStore> node) {
    this.node = node;
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest request) {
    return ask(request).thenApply(KvAnswer::toReply);
  }

  @Override
  public CompletionStage<KvAnswer> ask(KvRequest request) {
    long number = numbers.incrementAndGet();
    CompletableFuture<KvAnswer> reply = new CompletableFuture<>();
    waiting.put(number, reply);
    node.accept(new ChildMessage.AskStore(number, request));
    return reply;
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest.Write write, SessionStamp stamp) {
    return execute(write); // the node uses its own session, and this request is sent to it only once
  }

  void onReply(ChildMessage.StoreSays says) {
    CompletableFuture<KvAnswer> reply = waiting.remove(says.number());
    if (reply != null) {
      reply.complete(says.reply());
    }
  }

  @Override
  public void close() {
    waiting.clear();
  }
}
