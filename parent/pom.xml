<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.flotilla</groupId>
  <artifactId>flotilla-parent</artifactId>
  <version>2.0.0</version>
  <packaging>pom</packaging>
  <name>Flotilla parent</name>
  <description>Versions and quality gates, inherited by every module.</description>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>25</maven.compiler.release>
    <!-- A fixed stamp makes two builds of one commit byte for byte the same. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <scala.binary>2.13</scala.binary>
    <!-- The latest for Scala 2.13. -->
    <scala.version>2.13.18</scala.version>
    <!-- The manual of 1.5.0 tells applications to use exactly this version. Pekko 2 is not binary compatible with it. -->
    <pekko.version>1.7.0</pekko.version>
    <kryo.version>5.7.1</kryo.version>
    <!-- The last release must read its files until an upgrade is finished. RocksFormatTest and SnapshotsOfLastReleaseTest check that. -->
    <rocksdb.version>11.14.0</rocksdb.version>
    <jackson.version>3.3.1</jackson.version>
    <!-- Only libraries of the tests use Jackson 2. -->
    <jackson2.version>2.23.1</jackson2.version>
    <micrometer.version>1.18.1</micrometer.version>
    <selenium.version>4.55.0</selenium.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <picocli.version>4.7.7</picocli.version>
    <progressbar.version>0.10.2</progressbar.version>
    <uplot.version>1.6.30</uplot.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <commons-csv.version>1.14.1</commons-csv.version>
    <commons-io.version>2.22.0</commons-io.version>
    <jagged.version>1.0.0</jagged.version>
    <xz.version>1.13</xz.version>
    <zstd.version>1.6.0-3</zstd.version>
    <netty.version>4.2.22.Final</netty.version>
    <!-- The version that Micrometer uses. -->
    <prometheus.version>1.10.0</prometheus.version>
    <aws-sdk.version>2.61.10</aws-sdk.version>
    <zookeeper.version>3.10.0</zookeeper.version>
    <dropwizard-metrics.version>4.2.40</dropwizard-metrics.version>
    <snappy.version>1.1.10.13</snappy.version>
    <!-- 0.8.8 needs vertx-grpc 4.5.32, which Maven does not find. -->
    <jetcd.version>0.8.7</jetcd.version>
    <kerby.version>2.1.2</kerby.version>
    <curator.version>5.9.0</curator.version>
    <commons-cli.version>1.11.0</commons-cli.version>
    <logback.version>1.6.10</logback.version>
    <!-- flotilla-junit and flotilla-testkit pass this version on to projects that use JUnit 5. -->
    <junit.version>5.14.5</junit.version>
    <junit6.version>6.1.3</junit6.version>
    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.1</archunit.version>
    <swagger-parser.version>2.1.49</swagger-parser.version>
    <json-schema-validator.version>3.0.9</json-schema-validator.version>
    <!-- Maven cannot resolve the later ones. -->
    <openapi-generator.version>7.27.0</openapi-generator.version>
    <httpclient.version>5.7</httpclient.version>
    <jakarta-annotation.version>3.0.0</jakarta-annotation.version>
    <fabric8.version>8.0.0</fabric8.version>
    <snakeyaml.version>3.2</snakeyaml.version>
    <shedlock.version>7.13.0</shedlock.version>
    <spring-boot.version>4.2.1</spring-boot.version>
    <!-- The manual promises that flotilla-spring works with Boot 3.5 too. -->
    <spring-boot3.version>3.5.16</spring-boot3.version>
    <spring.version>7.1.1</spring.version>
    <spring-integration.version>7.2.1</spring-integration.version>
    <!-- For the blocks of the guide to Spring. Maven cannot resolve this artifact in the version of the core. -->
    <shedlock-spring.version>7.12.0</shedlock-spring.version>
    <spark.version>4.3.0</spark.version>
    <hadoop.version>3.5.0</hadoop.version>
    <!-- The compiler does not start unless this folder exists. -->
    <javac.archive.directory>${maven.multiModuleProjectDirectory}/base/target</javac.archive.directory>
    <!-- Otherwise the compiler plugin could run another JDK's javac from the PATH. -->
    <maven.compiler.executable>${java.home}/bin/javac</maven.compiler.executable>
    <client.shade.phase>package</client.shade.phase>
    <client.jar.always>true</client.jar.always>
    <errorprone.version>2.54.0</errorprone.version>
    <!-- Tests whose time goes into starting things gain from -XX:TieredStopAtLevel=1; those that compute for long would lose. -->
    <surefire.jit>-XX:+TieredCompilation</surefire.jit>
    <!-- Pekko's limits for probes and for the start of an actor system are a few seconds, which is little on a busy machine. -->
    <surefire.patience>
      -Dpekko.test.single-expect-default=60s -Dpekko.actor.testkit.typed.single-expect-default=60s
      -Dpekko.actor.testkit.typed.default-timeout=60s -Dpekko.actor.testkit.typed.system-shutdown-default=60s
      -Dpekko.logger-startup-timeout=60s -Dpekko.remote.artery.bind.bind-timeout=60s
    </surefire.patience>
    <surefire.max-threads>2</surefire.max-threads>
    <!-- For all tests of a module. It ends a wait that a test's own timeout cannot interrupt. The areas have no such limit. -->
    <surefire.timeout>1200</surefire.timeout>
    <!-- JUnit's tag expressions for the tiers: the tests that "mvn test" leaves to "mvn verify", and those that "mvn verify" leaves out too.
         No test has the tag "nothing". -->
    <surefire.deferred>verify | slow</surefire.deferred>
    <surefire.left-out>slow</surefire.left-out>
    <excludedGroups>nothing</excludedGroups>
    <surefire.first.phase>test</surefire.first.phase>
    <!-- Whether to skip Error Prone, which takes minutes. -->
    <lint.skip>true</lint.skip>
    <maven.test.skip>false</maven.test.skip>
    <!-- A module with a main class sets this to "package". -->
    <libraries.phase>none</libraries.phase>
    <surefire.argLine>-Xmx1g -XX:+UseSerialGC ${surefire.jit} --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Dorg.slf4j.simpleLogger.defaultLogLevel=warn ${surefire.patience}</surefire.argLine>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-base</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-persistence</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-actors</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-cluster</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-kv-service</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-mapreduce</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-zookeeper</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-etcd</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-backup</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-file-store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-port</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-s3</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-simulation</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-simulation-engine</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-benchmarks</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-cli-support</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-cli-simulator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-rest</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-embedded</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-testkit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-pekko-lease</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-spring</artifactId><version>${project.version}</version></dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId><artifactId>pekko-bom_${scala.binary}</artifactId>
        <version>${pekko.version}</version><type>pom</type><scope>import</scope>
      </dependency>
      <!-- The version of Pekko. Other libraries name older ones, and the two programs must not get different ones. -->
      <dependency><groupId>org.scala-lang</groupId><artifactId>scala-library</artifactId><version>${scala.version}</version></dependency>
      <dependency><groupId>com.esotericsoftware</groupId><artifactId>kryo</artifactId><version>${kryo.version}</version></dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>
      <dependency>
        <groupId>tools.jackson</groupId><artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version><type>pom</type><scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId>
        <version>${jackson2.version}</version><type>pom</type><scope>import</scope>
      </dependency>
      <!-- Nodes serve only the text format. The one for Protobuf has 2 MB. -->
      <dependency>
        <groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>${micrometer.version}</version>
        <exclusions><exclusion><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-formats</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><version>${selenium.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>me.tongfei</groupId><artifactId>progressbar</artifactId><version>${progressbar.version}</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><version>${uplot.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons-compress.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-csv</artifactId><version>${commons-csv.version}</version></dependency>
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>${commons-io.version}</version></dependency>
      <dependency><groupId>com.exceptionfactory.jagged</groupId><artifactId>jagged-framework</artifactId><version>${jagged.version}</version></dependency>
      <dependency><groupId>com.exceptionfactory.jagged</groupId><artifactId>jagged-x25519</artifactId><version>${jagged.version}</version></dependency>
      <dependency><groupId>org.tukaani</groupId><artifactId>xz</artifactId><version>${xz.version}</version></dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${zstd.version}</version></dependency>
      <dependency>
        <groupId>io.netty</groupId><artifactId>netty-bom</artifactId>
        <version>${netty.version}</version><type>pom</type><scope>import</scope>
      </dependency>
      <!-- The tests need only its KDC. -->
      <dependency>
        <groupId>org.apache.kerby</groupId><artifactId>kerb-simplekdc</artifactId><version>${kerby.version}</version>
        <exclusions>
          <exclusion><groupId>org.slf4j</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>org.jline</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>org.apache.kerby</groupId><artifactId>token-provider</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><version>${aws-sdk.version}</version>
        <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.zookeeper</groupId><artifactId>zookeeper-jute</artifactId><version>${zookeeper.version}</version>
        <exclusions><exclusion><groupId>org.apache.yetus</groupId><artifactId>audience-annotations</artifactId></exclusion></exclusions>
      </dependency>
      <!-- The command line reads ZooKeeper's folders with it, and the tests use its client and server.
           Neither needs native code for Netty, or SRV records. -->
      <dependency>
        <groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>${zookeeper.version}</version>
        <exclusions>
          <exclusion><groupId>dnsjava</groupId><artifactId>dnsjava</artifactId></exclusion>
          <exclusion><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId></exclusion>
          <exclusion><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId></exclusion>
          <exclusion><groupId>ch.qos.logback</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>org.apache.yetus</groupId><artifactId>audience-annotations</artifactId></exclusion>
          <exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>${dropwizard-metrics.version}</version>
        <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>${snappy.version}</version></dependency>
      <dependency>
        <groupId>org.apache.curator</groupId><artifactId>curator-recipes</artifactId><version>${curator.version}</version>
        <exclusions>
          <exclusion><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId></exclusion>
          <exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><version>${jetcd.version}</version>
        <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>commons-cli</groupId><artifactId>commons-cli</artifactId><version>${commons-cli.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency>
        <groupId>org.junit</groupId><artifactId>junit-bom</artifactId>
        <version>${junit.version}</version><type>pom</type><scope>import</scope>
      </dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>${snakeyaml.version}</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>${archunit.version}</version></dependency>
      <!-- Without the exclusions, these libraries of tests would choose the versions of the product's libraries. -->
      <dependency>
        <groupId>io.swagger.parser.v3</groupId><artifactId>swagger-parser-v3</artifactId><version>${swagger-parser.version}</version>
        <exclusions>
          <exclusion><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json-schema-validator.version}</version>
        <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId><version>${httpclient.version}</version>
        <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId><artifactId>kubernetes-model-apps</artifactId><version>${fabric8.version}</version>
        <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId><artifactId>kubernetes-model-policy</artifactId><version>${fabric8.version}</version>
        <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>jakarta.annotation</groupId><artifactId>jakarta.annotation-api</artifactId><version>${jakarta-annotation.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <!-- Every module is tested with these. -->
  <dependencies>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
        <!-- These two keep their jars out of the folder from which the launcher takes its class path. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId><version>3.5.0</version>
          <configuration><outputDirectory>${project.build.directory}/attached</outputDirectory></configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version>
          <configuration>
            <jarOutputDirectory>${project.build.directory}/attached</jarOutputDirectory>
            <!-- "mvn verify" does not check comments, so a faulty one must not stop a release. -->
            <doclint>none</doclint>
            <detectOfflineLinks>false</detectOfflineLinks>
            <quiet>true</quiet>
          </configuration>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
          <configuration>
            <fork>true</fork>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-classfile,-serial</arg>
              <arg>-Werror</arg>
              <!-- Each compilation is a virtual machine of its own, over before optimised code pays: a quarter less time. -->
              <arg>-J-XX:TieredStopAtLevel=1</arg>
              <arg>-J-XX:CompileThresholdScaling=0.2</arg>
              <arg>-J-XX:+UseSerialGC</arg>
              <!-- The first compilation saves the loaded classes of javac for all later ones. -->
              <arg>-J-XX:+AutoCreateSharedArchive</arg>
              <arg>-J-XX:SharedArchiveFile=${javac.archive.directory}/javac.jsa</arg>
              <arg>-J-Xlog:disable</arg>
              <arg>-J-Xms512m</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version>
          <configuration>
            <argLine>${surefire.argLine}</argLine>
            <forkedProcessTimeoutInSeconds>${surefire.timeout}</forkedProcessTimeoutInSeconds>
            <trimStackTrace>false</trimStackTrace>
            <!-- The real ZooKeeper of the comparisons reads this once for the whole JVM. -->
            <systemPropertyVariables><zookeeper.enforceQuota>true</zookeeper.enforceQuota></systemPropertyVariables>
            <!-- With -am, the modules below the chosen one do not have the test that -Dtest names. -->
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <properties>
              <!-- Two test classes at a time, whatever the machine: most wait, for disks, timers and other virtual machines. What a test that
                   failed leaves in its folder, the nodes' logs above all, stays there. -->
              <configurationParameters>
                junit.jupiter.execution.parallel.enabled = true
                junit.jupiter.execution.parallel.mode.default = same_thread
                junit.jupiter.execution.parallel.mode.classes.default = concurrent
                junit.jupiter.execution.parallel.config.strategy = fixed
                junit.jupiter.execution.parallel.config.fixed.parallelism = 2
                junit.jupiter.execution.parallel.config.fixed.max-pool-size = ${surefire.max-threads}
                junit.jupiter.execution.timeout.threaddump.enabled = true
                junit.jupiter.tempdir.cleanup.mode.default = on_success
              </configurationParameters>
            </properties>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version>
        <!-- Once for a build is enough, and this module comes first. -->
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
                <requireJavaVersion><version>[25,)</version></requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <!-- Class paths and the archive take all jars of these folders, so no jar of an earlier build may stay. -->
            <id>remove-old-jars</id><phase>prepare-package</phase><goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}</directory>
                  <includes><include>*.jar</include><include>lib/*.jar</include></includes>
                  <excludes><exclude>${project.build.finalName}.jar</exclude></excludes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version>
        <executions>
          <execution>
            <!-- For the modules with a main class: the jars that they need, in one folder. -->
            <id>libraries</id><phase>${libraries.phase}</phase><goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <!-- Only the durable store of Pekko's distributed data needs these, and no node has one. Kryo has its own copy of ASM. -->
              <excludeGroupIds>org.lmdbjava,com.github.jnr,org.ow2.asm</excludeGroupIds>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <!-- For Error Prone, which checks all modules at the end of the build. -->
            <id>class-path</id><phase>pre-integration-test</phase><goals><goal>build-classpath</goal></goals>
            <configuration><outputFile>${project.build.directory}/class-path</outputFile><skip>${lint.skip}</skip></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.12.0</version>
        <configuration>
          <java>
            <includes><include>src/main/java/**/*.java</include><include>src/test/java/**/*.java</include><include>src/test/shared/**/*.java</include></includes>
            <importOrder/>
            <forbidWildcardImports/>
            <indent><spaces>true</spaces><spacesPerTab>2</spacesPerTab></indent>
            <trimTrailingWhitespace/>
            <endWithNewline/>
          </java>
        </configuration>
        <executions>
          <execution><phase>validate</phase><goals><goal>check</goal></goals></execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>default-test</id><phase>${surefire.first.phase}</phase><goals><goal>test</goal></goals>
            <configuration><excludedGroups>${surefire.deferred},${excludedGroups}</excludedGroups></configuration>
          </execution>
          <execution>
            <id>slow-tests</id><phase>integration-test</phase><goals><goal>test</goal></goals>
            <configuration>
              <excludedGroups>!(${surefire.deferred}),${surefire.left-out},${excludedGroups}</excludedGroups>
              <!-- A class may have tests in both tiers. Without the suffix, its second report would replace the first. -->
              <reportNameSuffix>slow</reportNameSuffix>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Gives each library a jar of sources and one of Javadoc. -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId>
            <executions><execution><goals><goal>jar-no-fork</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId>
            <executions><execution><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- "mvn verify -Pfull" runs all tests. -->
      <id>full</id>
      <properties>
        <surefire.left-out>nothing</surefire.left-out>
        <surefire.timeout>0</surefire.timeout>
        <lint.skip>${maven.test.skip}</lint.skip>
      </properties>
    </profile>
    <profile>
      <!-- "mvn verify -Pfull -Dgroups=…" runs only the tests of these areas. -->
      <id>chosen-areas</id>
      <activation><property><name>groups</name></property></activation>
      <properties>
        <surefire.left-out>nothing</surefire.left-out>
        <surefire.timeout>0</surefire.timeout>
        <surefire.first.phase>none</surefire.first.phase>
      </properties>
    </profile>
    <profile>
      <!-- "mvn test -Dmutants=…" plays these mutants. -->
      <id>chosen-mutants</id>
      <activation><property><name>mutants</name></property></activation>
      <properties>
        <surefire.deferred>(verify | slow) &amp; !mutants</surefire.deferred>
        <surefire.first.phase>test</surefire.first.phase>
        <surefire.timeout>0</surefire.timeout>
      </properties>
    </profile>
    <profile>
      <!-- "mvn test -Dtest=…" runs these tests, whatever their tier is. -->
      <id>chosen-tests</id>
      <activation><property><name>test</name></property></activation>
      <properties>
        <surefire.deferred>nothing</surefire.deferred>
        <surefire.first.phase>test</surefire.first.phase>
        <surefire.timeout>0</surefire.timeout>
        <lint.skip>true</lint.skip>
      </properties>
    </profile>
    <profile>
      <!-- The build of the script 'flotilla': only the jars, without any check. It has its own folder, so other builds neither skip their
           checks nor replace the jars of a running cluster. -->
      <id>launcher</id>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <surefire.first.phase>none</surefire.first.phase>
        <!-- No application has this thin client on its class path. -->
        <client.shade.phase>none</client.shade.phase>
        <client.jar.always>false</client.jar.always>
      </properties>
      <build>
        <directory>${project.basedir}/target/launcher</directory>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <fork>false</fork>
              <showWarnings>false</showWarnings>
              <proc>none</proc>
              <compilerArgs combine.self="override"/>
            </configuration>
            <executions><execution><id>default-testCompile</id><phase>none</phase></execution></executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId>
            <executions><execution><id>default</id><phase>none</phase></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
