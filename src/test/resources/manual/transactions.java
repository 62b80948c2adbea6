import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.transaction.Outcome;

abstract class Page {
  CoordinationClient client;

  abstract long number(byte[] value);

  abstract byte[] bytes(long number);
}
