package io.flotilla.etcd.wire;

import java.util.List;
import java.util.Optional;

/** The messages of the service KV. The constants are the numbers of the fields that the gateway appends in pieces. */
public final class KvMessages {
  private KvMessages() {}

  public enum SortOrder { NONE, ASCEND, DESCEND, UNKNOWN }

  public enum SortTarget { KEY, VERSION, CREATE, MOD, VALUE, UNKNOWN }

  public enum CompareResult { EQUAL, GREATER, LESS, NOT_EQUAL, UNKNOWN }

  public enum CompareTarget { VERSION, CREATE, MOD, VALUE, LEASE, UNKNOWN }

  /** A request that may also be an operation of a transaction. */
  public sealed interface KeyRequest extends Request {}

  public record RangeRequest(@Field(1) byte[] key, @Field(2) byte[] rangeEnd, @Field(3) long limit, @Field(4) long revision,
      @Field(5) SortOrder sortOrder, @Field(6) SortTarget sortTarget,
      @Field(7) boolean serializable, @Field(8) boolean keysOnly, @Field(9) boolean countOnly,
      @Field(10) long minModRevision, @Field(11) long maxModRevision,
      @Field(12) long minCreateRevision, @Field(13) long maxCreateRevision) implements KeyRequest {}

  public record RangeResponse(@Field(1) Optional<ResponseHeader> header, @Field(KVS) List<KeyValue> kvs,
      @Field(3) boolean more, @Field(4) long count) {
    public static final int KVS = 2;
  }

  public record PutRequest(@Field(1) byte[] key, @Field(2) byte[] value, @Field(3) long lease, @Field(4) boolean prevKv,
      @Field(5) boolean ignoreValue, @Field(6) boolean ignoreLease) implements KeyRequest {}

  public record PutResponse(@Field(1) Optional<ResponseHeader> header, @Field(PREV_KV) Optional<KeyValue> prevKv) {
    public static final int PREV_KV = 2;
  }

  public record DeleteRangeRequest(@Field(1) byte[] key, @Field(2) byte[] rangeEnd, @Field(3) boolean prevKv)
      implements KeyRequest {}

  public record DeleteRangeResponse(@Field(1) Optional<ResponseHeader> header, @Field(2) long deleted,
      @Field(PREV_KVS) List<KeyValue> prevKvs) {
    public static final int PREV_KVS = 3;
  }

  /** The target chooses which of the five operands counts. */
  public record Compare(@Field(1) CompareResult result, @Field(2) CompareTarget target, @Field(3) byte[] key,
      @Field(4) long version, @Field(5) long createRevision, @Field(6) long modRevision, @Field(7) byte[] value,
      @Field(8) long lease, @Field(64) byte[] rangeEnd) {}

  /** Exactly one of the fields must be present. */
  public record RequestOp(@Field(1) Optional<RangeRequest> requestRange, @Field(2) Optional<PutRequest> requestPut,
      @Field(3) Optional<DeleteRangeRequest> requestDeleteRange, @Field(4) Optional<TxnRequest> requestTxn) {
    public static RequestOp of(KeyRequest request) {
      return new RequestOp(only(RangeRequest.class, request), only(PutRequest.class, request),
          only(DeleteRangeRequest.class, request), only(TxnRequest.class, request));
    }

    private static <T> Optional<T> only(Class<T> type, KeyRequest request) {
      return type.isInstance(request) ? Optional.of(type.cast(request)) : Optional.empty();
    }

    /** The one request. Like etcd, it reports a missing one as a missing key. */
    public KeyRequest request() {
      int present = countOf(requestRange) + countOf(requestPut) + countOf(requestDeleteRange) + countOf(requestTxn);
      EtcdError.KEY_NOT_FOUND.unless(present > 0);
      if (present > 1) {
        throw EtcdError.invalid("an operation of a transaction must have only one request").exception();
      }
      if (requestRange.isPresent()) {
        return requestRange.get();
      }
      if (requestPut.isPresent()) {
        return requestPut.get();
      }
      return requestDeleteRange.isPresent() ? requestDeleteRange.get() : requestTxn.orElseThrow();
    }

    private static int countOf(Optional<?> request) {
      return request.isPresent() ? 1 : 0;
    }
  }

  public record ResponseOp(@Field(RANGE) Optional<RangeResponse> responseRange,
      @Field(PUT) Optional<PutResponse> responsePut,
      @Field(DELETE_RANGE) Optional<DeleteRangeResponse> responseDeleteRange,
          @Field(TXN) Optional<TxnResponse> responseTxn) {
    public static final int RANGE = 1;
    public static final int PUT = 2;
    public static final int DELETE_RANGE = 3;
    public static final int TXN = 4;
  }

  public record TxnRequest(@Field(1) List<Compare> compare, @Field(2) List<RequestOp> success,
      @Field(3) List<RequestOp> failure) implements KeyRequest {}

  public record TxnResponse(@Field(1) Optional<ResponseHeader> header, @Field(2) boolean succeeded,
      @Field(RESPONSES) List<ResponseOp> responses) {
    public static final int RESPONSES = 3;
  }

  public record CompactionRequest(@Field(1) long revision, @Field(2) boolean physical) implements Request {}
}
