package io.flotilla.scenarios.etcd;

import io.flotilla.etcd.wire.Method;
import io.flotilla.scenarios.cluster.Await;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/** A client on grpc-java that sends any bytes. A response or an error is returned as JSON. */
public final class GrpcClient implements AutoCloseable {
  private static final MethodDescriptor.Marshaller<byte[]> BYTES = new MethodDescriptor.Marshaller<>() {
    @Override
    public InputStream stream(byte[] message) {
      return new ByteArrayInputStream(message);
    }

    @Override
    public byte[] parse(InputStream message) {
      try {
        return message.readAllBytes();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  };

  /** One call. It reads a response only when the test asks for it. */
  public static final class OpenCall {
    private final ClientCall<byte[], byte[]> call;
    private final BlockingQueue<JsonNode> responses = new LinkedBlockingQueue<>();
    private final Method method;
    private boolean isRequested;

    private OpenCall(ClientCall<byte[], byte[]> call, Method method, Metadata headers) {
      this.call = call;
      this.method = method;
      call.start(new ClientCall.Listener<>() {
        @Override
        public void onMessage(byte[] message) {
          responses.add(Messages.decode(method, message));
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
          responses.add(Messages.error(status.getCode().value(), status.getDescription()));
        }
      }, headers);
    }

    public OpenCall send(String json) {
      return send(Messages.encode(method, json));
    }

    OpenCall send(byte[] message) {
      call.sendMessage(message);
      if (!method.hasManyRequests()) {
        call.halfClose();
      }
      return this;
    }

    OpenCall halfClose() {
      call.halfClose();
      return this;
    }

    public JsonNode next() {
      return next(Await.LIMIT).orElseThrow(() -> new AssertionError("no response of " + method));
    }

    /** Reads the next response in the background. */
    OpenCall readAhead() {
      if (!isRequested) {
        call.request(1);
        isRequested = true;
      }
      return this;
    }

    Optional<JsonNode> next(Duration limit) {
      readAhead();
      try {
        Optional<JsonNode> response = Optional.ofNullable(responses.poll(limit.toNanos(), TimeUnit.NANOSECONDS));
        isRequested = response.isEmpty();
        return response;
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }

    public void cancel() {
      call.cancel("the test is done", null);
    }
  }

  private final ManagedChannel channel;
  private CallOptions options = CallOptions.DEFAULT;

  public GrpcClient(int port) {
    channel = NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().flowControlWindow(64 * 1024)
        .maxInboundMessageSize(Integer.MAX_VALUE).build();
  }

  void compressRequests() {
    options = options.withCompression("gzip");
  }

  /** {@code headers} has names and values. */
  public OpenCall open(Method method, String... headers) {
    Metadata metadata = new Metadata();
    for (int i = 0; i < headers.length; i += 2) {
      metadata.put(Metadata.Key.of(headers[i], Metadata.ASCII_STRING_MARSHALLER), headers[i + 1]);
    }
    MethodDescriptor<byte[], byte[]> descriptor = MethodDescriptor.newBuilder(BYTES, BYTES)
        .setType(MethodDescriptor.MethodType.BIDI_STREAMING).setFullMethodName(method.grpcPath().substring(1)).build();
    return new OpenCall(channel.newCall(descriptor, options), method, metadata);
  }

  public JsonNode call(Method method, String json, String... headers) {
    return open(method, headers).send(json).next();
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
