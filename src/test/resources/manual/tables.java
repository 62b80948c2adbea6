import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.row.*;
import io.flotilla.kv.table.*;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

abstract class Page {
  CoordinationClient client;
  byte[] html;
  byte[] me;
}
