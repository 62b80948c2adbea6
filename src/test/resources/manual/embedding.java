import static org.junit.jupiter.api.Assertions.assertEquals;

import com.example.stock.Stock;
import com.typesafe.config.*;
import io.flotilla.embedded.*;
import io.flotilla.junit.*;
import io.flotilla.raft.machine.*;
import org.junit.jupiter.api.Test;

abstract class Page implements StateMachine {
  Config config;
  byte[] bytes;
}
