import io.flotilla.client.*;
import java.util.Optional;

abstract class Page {}
