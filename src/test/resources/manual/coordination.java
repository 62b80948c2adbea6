import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Batch;
import io.flotilla.kv.Topic;
import io.flotilla.kv.coordination.*;
import java.time.Duration;

abstract class Page {
  CoordinationClient client;
  KvRequest.Put put;
}
