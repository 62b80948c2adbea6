import io.flotilla.client.Flotilla;
import io.flotilla.junit.FlotillaTest;
import io.flotilla.junit.SharedCluster;
import io.flotilla.spring.FlotillaLock;
import io.flotilla.spring.FlotillaLockRegistry;
import java.util.List;
import net.javacrumbs.shedlock.spring.annotation.*;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.scheduling.annotation.*;

abstract class Page {
  interface Printer {
    void print(List<String> invoices, long token);
  }

  Flotilla store;
  FlotillaLockRegistry locks;
  Printer printer;
  List<String> invoices;
}
