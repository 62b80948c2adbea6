package io.flotilla.mapreduce.engine;

import io.flotilla.mapreduce.job.ObjectPlace;
import io.flotilla.mapreduce.job.ObjectVersion;
import io.flotilla.mapreduce.objects.BulkInput;
import io.flotilla.mapreduce.objects.ObjectException;
import io.flotilla.mapreduce.objects.TaskObjects;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Gives a child access to objects. Its node makes the calls, and closes the objects: see {@link ObjectsForChild}. */
final class ObjectsOfNode implements TaskObjects {
  private final Consumer<ChildMessage.AskObjects> node;
  private volatile CompletableFuture<ObjectCall.Answer> awaited = new CompletableFuture<>();

  ObjectsOfNode(Consumer<ChildMessage.AskObjects> node) {
    this.node = node;
  }

  void onAnswer(ObjectCall.Answer answer) {
    awaited.complete(answer);
  }

  @Override
  public Optional<Owned> find(ObjectPlace place) throws ObjectException {
    return ((ObjectCall.Found) ask(new ObjectCall.Find(place))).object();
  }

  @Override
  public InputStream read(ObjectVersion object, long firstByte) throws ObjectException {
    ask(new ObjectCall.Open(object, firstByte));
    return new BulkInput() {
      private ByteArrayInputStream block = new ByteArrayInputStream(new byte[0]);
      private boolean isLastBlock;

      @Override
      public int read(byte[] into, int offset, int length) throws ObjectException {
        if (block.available() == 0 && !isLastBlock) {
          block = new ByteArrayInputStream(((ObjectCall.Block) ask(new ObjectCall.Read())).bytes());
          isLastBlock = block.available() < ObjectCall.BLOCK_BYTES;
        }
        return length == 0 ? 0 : block.read(into, offset, length);
      }
    };
  }

  @Override
  public NewObject create(ObjectPlace place, Owned guard) throws ObjectException {
    ask(new ObjectCall.Create(place, guard));
    return new NewObject() {
      @Override
      public void write(byte[] bytes, int length) throws ObjectException {
        for (int from = 0; from < length; from += ObjectCall.BLOCK_BYTES) {
          ask(new ObjectCall.Write(Arrays.copyOfRange(bytes, from, Math.min(length, from + ObjectCall.BLOCK_BYTES))));
        }
      }

      @Override
      public void commit() throws ObjectException {
        ask(new ObjectCall.Commit());
      }

      @Override
      public void close() {}
    };
  }

  private synchronized ObjectCall.Answer ask(ObjectCall call) throws ObjectException {
    awaited = new CompletableFuture<>();
    node.accept(new ChildMessage.AskObjects(call));
    ObjectCall.Answer answer = awaited.join();
    if (answer instanceof ObjectCall.Failed(var message, var isLasting)) {
      throw new ObjectException(message, isLasting);
    }
    return answer;
  }
}
