import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.kv.coordination.CoordinationClient;

abstract class Page {
  CoordinationClient client;
}
