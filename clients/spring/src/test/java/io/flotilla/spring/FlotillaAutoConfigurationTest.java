package io.flotilla.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.flotilla.client.Flotilla;
import io.flotilla.client.FlotillaListener;
import io.flotilla.junit.FlotillaTest;
import io.flotilla.junit.TestCluster;
import io.micrometer.observation.ObservationRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.integration.support.locks.DefaultLockRegistry;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.ObjectMapper;

/** The build runs this class on Boot 4, and with {@code -Pfull} again on Boot 3. */
@Tag("slow")
@Tag("clients")
@FlotillaTest(nodes = 2, config = {"flotilla.access = on", "flotilla.insecure = on", "flotilla.cluster.groups = 1"})
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FlotillaAutoConfigurationTest {
  private static final boolean IS_BOOT_3 = Boolean.getBoolean("boot3");
  private static final String HEALTH = "flotillaHealthIndicator";
  private static final String REGISTRY = "flotillaLockRegistry";
  private static final String WRONG_TOKEN = "flotilla_0123_0123456789abcdef0123456789";

  private final ApplicationContextRunner bare = new ApplicationContextRunner()
      .withConfiguration(AutoConfigurations.of(FlotillaAutoConfiguration.class, SslAutoConfiguration.class));
  @TempDir
  private Path folder;
  private TestCluster cluster;
  private String url;
  private String adminToken;
  private ApplicationContextRunner runner;

  @BeforeEach
  void configure(TestCluster started) throws IOException {
    cluster = started;
    url = cluster.url("n1");
    adminToken = Files.readString(cluster.folder().resolve("n1/access-token")).strip();
    runner = bare.withPropertyValues("flotilla.urls=" + url, "flotilla.token=" + adminToken);
  }

  @Test
  void bootFindsTheConfigurationButNothingStartsWithoutUrls() {
    assertThat(SpringBootVersion.getVersion()).startsWith(IS_BOOT_3 ? "3." : "4.");
    assertThat(ImportCandidates.load(AutoConfiguration.class, null)).contains(FlotillaAutoConfiguration.class.getName());
    bare.withPropertyValues("flotilla.token=x")
        .run(context -> assertThat(context.getBeanDefinitionNames()).noneMatch(name -> name.contains("flotilla")));
  }

  @Test
  void theUrlsGiveAllBeans() {
    runner.run(context -> {
      assertThat(context).hasSingleBean(Flotilla.class).hasSingleBean(LockProvider.class).hasBean(HEALTH);
      assertThat(context.containsBean(REGISTRY)).isEqualTo(!IS_BOOT_3);
    });
  }

  @Test
  @DisabledIfSystemProperty(named = "boot3", matches = "true")
  void theRegistryUsesItsSettings() {
    runner.withPropertyValues("flotilla.locks.prefix=shop/").run(context ->
        assertThat(context.getBean(FlotillaLockRegistry.class).obtain("a").toString()).contains("[shop/a]"));
    assertStops(runner.withPropertyValues("flotilla.locks.ttl=2d"), "flotilla.locks.ttl: ", "from 1 s to 1 day");
  }

  @Test
  void theUrlsMayBeATextAListOrAVariable() {
    ApplicationContextRunner withToken = bare.withPropertyValues("flotilla.token=" + adminToken);
    assertStarts(withToken.withPropertyValues("flotilla.urls=" + url + ", " + url));
    assertStarts(withToken.withPropertyValues("flotilla.urls[0]=" + url, "flotilla.urls[1]=" + url));
    assertStarts(withVariables(withToken, Map.of("FLOTILLA_URLS_0", url)));
    assertStarts(withVariables(bare, Map.of("FLOTILLA_URLS", url, "FLOTILLA_TOKEN", adminToken)));
  }

  @Test
  void theSettingsOfTheCommandLineAndOfANodeAreLeftAlone() {
    assertStarts(withVariables(runner, Map.of("FLOTILLA_TOKEN", "25", "FLOTILLA_LEASE", "7", "FLOTILLA_HOME", "/opt")));
    assertStarts(runner.withPropertyValues("flotilla.persistence.directory=data"));
  }

  @Test
  void theApplicationsBeansWin() {
    runner.withPropertyValues("flotilla.token=" + WRONG_TOKEN, "flotilla.own-setting=1")
        .withBean(Flotilla.class, () -> Flotilla.at(url).build())
        .withBean(DefaultLockRegistry.class, DefaultLockRegistry::new)
        .withBean(LockProvider.class, () -> _ -> Optional.empty())
        .withBean("flotillaHealthContributor", Object.class, Object::new)
        .run(context -> assertThat(context).hasSingleBean(Flotilla.class).hasSingleBean(LockProvider.class)
            .doesNotHaveBean(REGISTRY).doesNotHaveBean(HEALTH));
  }

  @Test
  void callsAreObservedUnlessTheApplicationHasAListener() {
    CompletableFuture<String> observed = new CompletableFuture<>();
    ObservationRegistry registry = ObservationRegistry.create();
    registry.observationConfig().observationHandler(observation -> observed.complete(observation.getName()));
    ApplicationContextRunner observing = runner.withBean(ObservationRegistry.class, () -> registry);
    observing.run(context -> {
      context.getBean(Flotilla.class).put("observed", "1");
      assertThat(observed.get()).startsWith("flotilla");
    });
    observing.withBean(FlotillaListener.class, () -> new FlotillaListener() {})
        .run(context -> assertThat(context).hasSingleBean(FlotillaListener.class));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      urls=                             | urls:                           | at least one node
      urls=127.0.0.1                    | urls:                           | must be like https://host:8080
      token=                            | token:                          | connect
      token=WRONG;fail-fast=false       | token:                          | connect
      token=Bearer WRONG                | token:                          | one word
      tokn=WRONG                        | tokn:                           | unknown setting
      token-file=a                      | token and flotilla.token-file   | both set
      token=;token-file=WRONG           | token-file:                     | <token>
      token=;token-file=pom.xml         | token-file:                     | one token and nothing else
      ca-file=missing.pem               | ca-file:                        | missing.pem: cannot be read
      ca-file=pom.xml                   | ca-file:                        | PEM or DER
      ca-file=a;ssl.bundle=b            | ca-file and flotilla.ssl.bundle | both set
      ssl.bundle=missing                | ssl.bundle:                     | missing
      timeout=1m                        | timeout:                        | from 1 ms to 30 s
      timeout=soon                      | timeout:                        | soon
      fail-fast=maybe                   | fail-fast:                      | maybe
      """)
  void aWrongSettingStopsTheApplication(String settings, String name, String reason) {
    String[] pairs = Stream.of(settings.split(";", -1)).map(pair -> "flotilla." + pair.replace("WRONG", WRONG_TOKEN))
        .toArray(String[]::new);
    assertStops(runner.withPropertyValues(pairs), "flotilla." + name, reason);
  }

  @Test
  void aMissingLibraryIsNamedIfItIsNeeded() {
    ApplicationContextRunner without =
        runner.withClassLoader(new FilteredClassLoader(OptionalLibraries.INTEGRATION_7, OptionalLibraries.SHEDLOCK));
    assertStarts(without);
    assertStops(without.withPropertyValues("flotilla.locks.ttl=5s"), "flotilla.locks.ttl", "spring-integration-core 7");
    assertStops(without.withPropertyValues("flotilla.shedlock.prefix=a/"), "flotilla.shedlock.prefix", "shedlock-spring");
    assertStops(without.withBean(RegistryUser.class), "Flotilla's lock registry", "spring-integration-core 7");
  }

  record RegistryUser(FlotillaLockRegistry locks) {}

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void aTokenFileIsReadAgainAfterItsTokenIsRevoked(Charset charset) throws Exception {
    String first = newToken("shop/");
    String second = newToken("shop/");
    Path file = Files.writeString(folder.resolve("token"), first);
    withVariables(bare, Map.of("FLOTILLA_URLS", url, "FLOTILLA_TOKEN_FILE", file.toString())).run(context -> {
      awaitHealth(context, "UP");
      administer("DELETE", "/shop/tokens/" + first.split("_", -1)[1], "");
      awaitHealth(context, "DOWN");
      Files.writeString(file, "\uFEFF" + second + "\r\n", charset);
      awaitHealth(context, "UP");
    });
  }

  /** The task ends only once the context has begun to destroy its scheduler. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTaskUnlocksDuringAShutdownHoweverItEnds(boolean isAwaited) {
    LockConfiguration task = new LockConfiguration(Instant.now(), "report-" + isAwaited, Duration.ofDays(1), Duration.ZERO);
    CountDownLatch started = new CountDownLatch(1);
    CountDownLatch mayEnd = new CountDownLatch(1);
    ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler() {
      @Override
      public void shutdown() {
        if (isAwaited) {
          mayEnd.countDown();
        }
        super.shutdown();
      }
    };
    scheduler.setAcceptTasksAfterContextClose(true);
    scheduler.setWaitForTasksToCompleteOnShutdown(isAwaited);
    scheduler.setAwaitTerminationSeconds(isAwaited ? 60 : 0);

    runner.withBean(ThreadPoolTaskScheduler.class, () -> scheduler).run(context -> {
      LockingTaskExecutor locking = new DefaultLockingTaskExecutor(context.getBean(LockProvider.class));
      scheduler.execute(() -> locking.executeWithLock((Runnable) () -> work(started, mayEnd), task));
      started.await();
    });

    runner.run(next -> {
      Optional<SimpleLock> lock = next.getBean(LockProvider.class).lock(task);
      assertThat(lock).isPresent();
      lock.get().unlock();
    });
  }

  private static void work(CountDownLatch started, CountDownLatch mayEnd) {
    started.countDown();
    try {
      mayEnd.await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void theCertificatesAndTheTokenMayBeInAJar() throws Exception {
    HttpsServer server = startHttpsServer();
    Path jar = folder.resolve("application.jar");
    try (FileSystem content = FileSystems.newFileSystem(jar, Map.of("create", true))) {
      Files.copy(folder.resolve("ca.pem"), content.getPath("ca.pem"));
      Files.writeString(content.getPath("token"), adminToken);
    }
    try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, getClass().getClassLoader())) {
      ApplicationContextRunner packaged = bare.withClassLoader(loader);
      assertStarts(packaged.withPropertyValues("flotilla.ca-file=classpath:ca.pem",
          "flotilla.urls=https://127.0.0.1:" + server.getAddress().getPort()));
      assertStarts(packaged.withPropertyValues("flotilla.token-file=classpath:/token", "flotilla.urls=" + url));
      assertStops(runner.withPropertyValues("flotilla.ca-file=classpath:missing.pem"), "flotilla.ca-file: ", "missing.pem");
    } finally {
      server.stop(0);
    }
  }

  @Test
  void aLongTokenFileIsNotTruncated() throws IOException {
    Path file = Files.writeString(folder.resolve("token"), adminToken + " ".repeat(4096) + "more");
    assertStops(runner.withPropertyValues("flotilla.token=", "flotilla.token-file=" + file),
        "flotilla.token-file: ", "at most 4096 bytes");
  }

  @Test
  void aTokenWithoutKeyPrefixesIsHealthy() throws Exception {
    runner.withPropertyValues("flotilla.token=" + newToken("etcd://")).run(context -> context.getBean(Flotilla.class).ping());
  }

  @Test
  void healthNeedsAQuorumAndOnlyFailFastNeedsANode() throws Exception {
    ApplicationContextRunner limited = runner.withPropertyValues("flotilla.token=" + newToken("tables/web/"));
    limited.run(context -> {
      awaitHealth(context, "UP");
      cluster.crash("n2");
      awaitHealth(context, "DOWN");
    });

    ApplicationContextRunner unreachable = limited.withPropertyValues("flotilla.urls=" + cluster.url("n2"));
    assertStops(unreachable, "flotilla.urls: ", "flotilla.fail-fast=false");
    unreachable.withPropertyValues("flotilla.fail-fast=false").run(context -> {
      cluster.restart("n2");
      awaitHealth(context, "UP");
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"flotilla", "defaults"})
  void healthCanBeDisabled(String name) {
    runner.withPropertyValues("management.health." + name + ".enabled=false")
        .run(context -> assertThat(context).doesNotHaveBean(HEALTH));
  }

  @Test
  void aBundleOrAFileNamesTheTrustedCertificates() throws Exception {
    HttpsServer server = startHttpsServer();
    try {
      Path ca = folder.resolve("ca.pem");
      ApplicationContextRunner https = bare.withPropertyValues("spring.ssl.bundle.pem.own.truststore.certificate=file:" + ca,
          "flotilla.urls=https://127.0.0.1:" + server.getAddress().getPort());
      assertStarts(https.withPropertyValues("flotilla.ca-file=file:" + ca));
      assertStarts(https.withPropertyValues("flotilla.ssl.bundle=own"));
      assertStops(https.withPropertyValues("flotilla.fail-fast=false"), "flotilla.ssl.bundle: ", "not trusted");
      assertStops(https.withPropertyValues("flotilla.ssl.bundle=own", "spring.ssl.bundle.pem.own.options.ciphers=a"),
          "flotilla.ssl.bundle: ", "options");
      assertStops(runner.withPropertyValues("flotilla.ca-file=" + ca), "flotilla.urls: ", "https://");
    } finally {
      server.stop(0);
    }
  }

  private HttpsServer startHttpsServer() throws Exception {
    String command = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=node -addext subjectAltName=IP:127.0.0.1"
        + " -keyout key.pem -out ca.pem";
    assertThat(new ProcessBuilder(command.split(" ", -1)).directory(folder.toFile()).start().waitFor()).isZero();
    PemSslStoreDetails keys = PemSslStoreDetails.forCertificate(Files.readString(folder.resolve("ca.pem")))
        .withPrivateKey(Files.readString(folder.resolve("key.pem")));

    HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(SslBundle.of(new PemSslStoreBundle(keys, null)).createSslContext()));
    server.createContext("/", HttpHandlers.of(200, Headers.of("Content-Type", "application/json"), "{\"name\":\"\"}"));
    server.start();
    return server;
  }

  private static ApplicationContextRunner withVariables(ApplicationContextRunner base, Map<String, Object> variables) {
    return base.withInitializer(context -> context.getEnvironment().getPropertySources().addFirst(
        new SystemEnvironmentPropertySource(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, variables)));
  }

  private static void assertStarts(ApplicationContextRunner application) {
    application.run(context -> assertThat(context).hasSingleBean(Flotilla.class));
  }

  private void assertStops(ApplicationContextRunner application, String start, String reason) {
    application.run(context -> {
      assertThat(context).hasFailed();
      FailureAnalysis analysis = new StartupFailureAnalyzer().analyze(context.getStartupFailure());
      assertThat(analysis).as("the analysis of %s", context.getStartupFailure()).isNotNull();
      assertThat(analysis.getDescription()).startsWith(start).contains(reason).doesNotContain("\n", WRONG_TOKEN, adminToken);
    });
  }

  /** Uses reflection, because the indicator's type depends on Boot's version. */
  private static void awaitHealth(ApplicationContext context, String status) throws InterruptedException {
    while (!String.valueOf(ReflectionTestUtils.<Object>invokeMethod(context.getBean(HEALTH), "health")).startsWith(status)) {
      Thread.sleep(50);
    }
  }

  private String newToken(String prefix) throws Exception {
    administer("PUT", "/shop", "{\"write\":[\"s3://logs/\",\"" + prefix + "\"]}");
    return new ObjectMapper().readTree(administer("POST", "/shop/tokens", "{}")).get("token").asString();
  }

  /** Repeats the request during an election. */
  private String administer(String method, String path, String body) throws Exception {
    HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/v1/access" + path))
        .headers("Authorization", "Bearer " + adminToken, "Content-Type", "application/json")
        .method(method, HttpRequest.BodyPublishers.ofString(body)).build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpResponse<String> response;
      do {
        response = http.send(request, HttpResponse.BodyHandlers.ofString());
      } while (response.statusCode() >= 500);
      assertThat(response.statusCode()).as(response.body()).isLessThan(300);
      return response.body();
    }
  }
}
