package io.flotilla.etcd.wire;

import java.util.List;
import java.util.Optional;

/** The messages of the service Watch. */
public final class WatchMessages {
  /** The id of a response that belongs to no single watcher. */
  public static final long NO_WATCHER = -1;

  private WatchMessages() {}

  public enum FilterType { NOPUT, NODELETE, UNKNOWN }

  public enum EventType { PUT, DELETE, UNKNOWN }

  /** One of the fields is present. */
  public record WatchRequest(@Field(1) Optional<WatchCreateRequest> createRequest,
      @Field(2) Optional<WatchCancelRequest> cancelRequest, @Field(3) Optional<Empty> progressRequest) implements Request {}

  public record WatchCreateRequest(@Field(1) byte[] key, @Field(2) byte[] rangeEnd, @Field(3) long startRevision,
      @Field(4) boolean progressNotify, @Field(5) List<FilterType> filters, @Field(6) boolean prevKv,
      @Field(7) long watchId, @Field(8) boolean fragment) {}

  public record WatchCancelRequest(@Field(1) long watchId) {}

  public record Event(@Field(1) EventType type, @Field(2) Optional<KeyValue> kv, @Field(3) Optional<KeyValue> prevKv) {}

  public record WatchResponse(@Field(1) Optional<ResponseHeader> header, @Field(2) long watchId, @Field(3) boolean created,
      @Field(4) boolean canceled, @Field(5) long compactRevision, @Field(6) String cancelReason, @Field(7) boolean fragment,
      @Field(EVENTS) List<Event> events) {
    public static final int EVENTS = 11;

    public static WatchResponse ofCreation(Optional<ResponseHeader> header, long watchId) {
      return new WatchResponse(header, watchId, true, false, 0, "", false, List.of());
    }

    public static WatchResponse ofRefusal(Optional<ResponseHeader> header, String reason) {
      return new WatchResponse(header, NO_WATCHER, true, true, 0, reason, false, List.of());
    }

    public static WatchResponse ofEnd(Optional<ResponseHeader> header, long watchId, String reason) {
      return new WatchResponse(header, watchId, false, true, 0, reason, false, List.of());
    }

    public static WatchResponse ofCompaction(Optional<ResponseHeader> header, long watchId, long compactRevision) {
      return new WatchResponse(header, watchId, false, true, compactRevision, "", false, List.of());
    }

    /** Without events, it promises that none is missing up to the header's revision. */
    public static WatchResponse ofEvents(Optional<ResponseHeader> header, long watchId, List<Event> events,
        boolean isFragment) {
      return new WatchResponse(header, watchId, false, false, 0, "", isFragment, events);
    }
  }
}
