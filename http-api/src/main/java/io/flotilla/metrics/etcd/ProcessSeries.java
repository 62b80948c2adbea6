package io.flotilla.metrics.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.management.UnixOperatingSystemMXBean;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The series {@code process_…}, with the names that programs in Go have. */
final class ProcessSeries {
  private static final Path STATUS = Path.of("/proc/self/status");
  private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s*(\\d+) kB");

  private ProcessSeries() {}

  static void bindTo(MeterRegistry registry) {
    new UptimeMetrics().bindTo(registry);
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
      FunctionCounter.builder("process.cpu.seconds", system, each -> each.getProcessCpuTime() / 1e9).description("CPU time").register(registry);
      Gauge.builder("process.open.fds", system::getOpenFileDescriptorCount).description("open files").register(registry);
      Gauge.builder("process.max.fds", system::getMaxFileDescriptorCount).description("the open-file limit").register(registry);
    }
    if (Files.isReadable(STATUS)) {
      Gauge.builder("process.resident.memory.bytes", ProcessSeries::residentBytes).description("resident memory").register(registry);
    }
  }

  private static double residentBytes() {
    try {
      Matcher found = RESIDENT.matcher(Files.readString(STATUS, ISO_8859_1));
      return found.find() ? Long.parseLong(found.group(1)) * 1024.0 : Double.NaN;
    } catch (IOException _) {
      return Double.NaN;
    }
  }
}
