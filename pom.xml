<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.flotilla</groupId>
    <artifactId>flotilla-parent</artifactId>
    <version>2.0.0</version>
    <relativePath>parent/pom.xml</relativePath>
  </parent>
  <artifactId>flotilla</artifactId>
  <packaging>pom</packaging>
  <name>Flotilla</name>
  <description>Aggregator; its own src/test holds the end-to-end scenarios.</description>

  <properties>
    <surefire.jit>-XX:TieredStopAtLevel=1</surefire.jit>
    <summary.skip>${maven.test.skip}</summary.skip>
    <!-- The summary gets this value unless -Dgroups chooses areas. -->
    <groups/>
    <!-- The scenarios compare the port with this server. Later ones answer SASL, missed events and internal opcodes in other ways.
         Nodes and commands run in their own processes, with the product's version. -->
    <zookeeper.version>3.9.5</zookeeper.version>
  </properties>

  <modules>
    <module>parent</module>
    <module>base</module>
    <module>persistence</module>
    <module>clients/client</module>
    <module>actors</module>
    <module>cluster</module>
    <module>kv-service</module>
    <module>file-store</module>
    <module>mapreduce</module>
    <module>protocols/port</module>
    <module>protocols/zookeeper</module>
    <module>protocols/etcd</module>
    <module>protocols/s3</module>
    <module>backup</module>
    <module>simulation/engine</module>
    <module>simulation/scenarios</module>
    <module>cli/support</module>
    <module>benchmarks</module>
    <module>benchmarks/soak-harness</module>
    <module>http-api</module>
    <module>node</module>
    <module>embedded/node</module>
    <module>embedded/junit</module>
    <module>embedded/testkit</module>
    <module>clients/pekko-lease</module>
    <module>clients/spring</module>
    <module>examples</module>
    <module>cli</module>
    <module>cli/simulator</module>
    <module>dist/bom</module>
    <module>dist</module>
  </modules>

  <dependencies>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-simulation</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <!-- The scenarios come last in the reactor because they depend on the topmost module. -->
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-cli-simulator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-testkit</artifactId><scope>test</scope></dependency>
    <!-- The command line already brings the classes of the node. -->
    <dependency>
      <groupId>io.flotilla</groupId><artifactId>flotilla-embedded</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>io.flotilla</groupId><artifactId>flotilla-node</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.flotilla</groupId><artifactId>flotilla-junit</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>io.flotilla</groupId><artifactId>flotilla-embedded</artifactId></exclusion></exclusions>
    </dependency>
    <!-- JavaApiTest reads the adapters' classes, and so needs the types that they use. -->
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-pekko-lease</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-spring</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>org.springframework.integration</groupId><artifactId>spring-integration-core</artifactId>
      <version>${spring-integration.version}</version><scope>test</scope>
      <!-- Otherwise Spring would choose the version of the node's Micrometer. -->
      <exclusions><exclusion><groupId>io.micrometer</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-autoconfigure</artifactId>
      <version>${spring-boot.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>net.javacrumbs.shedlock</groupId><artifactId>shedlock-core</artifactId>
      <version>${shedlock.version}</version><scope>test</scope>
    </dependency>
    <!-- Only for compiling the Java blocks of the manual. -->
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-test</artifactId>
      <version>${spring-boot.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>net.javacrumbs.shedlock</groupId><artifactId>shedlock-spring</artifactId>
      <version>${shedlock-spring.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.spark</groupId><artifactId>spark-core_2.13</artifactId>
      <version>${spark.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.spark</groupId><artifactId>spark-common-utils-java_2.13</artifactId>
      <version>${spark.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-api</artifactId>
      <version>${hadoop.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- The jar that scenarios submit. -->
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-examples</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <!-- The archive that a scenario unpacks. -->
    <dependency>
      <groupId>io.flotilla</groupId><artifactId>flotilla-dist</artifactId><version>${project.version}</version>
      <type>pom</type><scope>test</scope>
    </dependency>
    <!-- Only so that it is built before SoakTest runs it. -->
    <dependency>
      <groupId>io.flotilla</groupId><artifactId>flotilla-soak-harness</artifactId><version>${project.version}</version>
      <type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kerby</groupId><artifactId>kerb-simplekdc</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.curator</groupId><artifactId>curator-recipes</artifactId><scope>test</scope></dependency>
    <!-- With TLS, ZooKeeper's client asks these classes whether Netty has native code. -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><scope>test</scope></dependency>
    <!-- zkCli needs it. -->
    <dependency><groupId>commons-cli</groupId><artifactId>commons-cli</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <!-- The libraries of the client that GeneratedClientTest generates. -->
    <dependency><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jsr310</artifactId><scope>test</scope></dependency>
    <dependency><groupId>jakarta.annotation</groupId><artifactId>jakarta.annotation-api</artifactId><scope>test</scope></dependency>
    <!-- They parse the manifests in deploy/. -->
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-model-apps</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-model-policy</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId>
        <executions><execution><phase>process-test-resources</phase><goals><goal>testResources</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- There are no main classes here, and so no folder of them on the class path. -->
            <arg>-Xlint:-path</arg>
          </compilerArgs>
          <compileSourceRoots>
            <root>${project.basedir}/src/test/java</root>
            <root>${project.basedir}/src/test/shared/openapi</root>
            <root>${project.basedir}/src/test/shared/tls</root>
            <root>${project.basedir}/src/test/shared/jobs</root>
          </compileSourceRoots>
        </configuration>
        <executions><execution><phase>test-compile</phase><goals><goal>testCompile</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>openapi-generator</id><phase>process-test-resources</phase><goals><goal>copy</goal></goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <artifact>org.openapitools:openapi-generator-cli:${openapi-generator.version}</artifact>
              <outputDirectory>${project.build.directory}/openapi</outputDirectory>
              <stripVersion>true</stripVersion>
              <overWriteReleases>true</overWriteReleases>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId>
        <dependencies>
          <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></dependency>
        </dependencies>
        <configuration><executable>${java.home}/bin/java</executable></configuration>
        <executions>
          <execution>
            <id>error-prone</id><phase>pre-integration-test</phase><goals><goal>exec</goal></goals>
            <configuration>
              <includePluginDependencies>true</includePluginDependencies>
              <arguments>
                <argument>@src/test/resources/error-prone.options</argument>
                <argument>-cp</argument><classpath/>
                <argument>-Dgroups=${groups}</argument>
                <argument>src/test/java/io/flotilla/scenarios/build/ErrorProne.java</argument>
              </arguments>
              <skip>${lint.skip}</skip>
            </configuration>
          </execution>
          <execution>
            <id>summary-of-test</id><phase>test</phase><goals><goal>exec</goal></goals>
            <configuration>
              <arguments>
                <argument>-cp</argument><argument>${project.build.testOutputDirectory}</argument>
                <argument>-Dphase=test</argument><argument>-Dgoals=${session.goals}</argument>
                <argument>-Dstart=${maven.build.timestamp}</argument><argument>-Dleft-out=${surefire.left-out}</argument>
                <argument>-Dgroups=${groups}</argument>
                <argument>io.flotilla.scenarios.build.Summary</argument>
              </arguments>
              <skip>${summary.skip}</skip>
            </configuration>
          </execution>
          <execution>
            <id>summary-of-verify</id><phase>verify</phase><goals><goal>exec</goal></goals>
            <configuration>
              <arguments>
                <argument>-cp</argument><argument>${project.build.testOutputDirectory}</argument>
                <argument>-Dphase=verify</argument><argument>-Dgoals=${session.goals}</argument>
                <argument>-Dstart=${maven.build.timestamp}</argument><argument>-Dleft-out=${surefire.left-out}</argument>
                <argument>-Dgroups=${groups}</argument>
                <argument>io.flotilla.scenarios.build.Summary</argument>
              </arguments>
              <skip>${summary.skip}</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>skipped-tests</id>
      <activation><property><name>skipTests</name></property></activation>
      <properties><summary.skip>true</summary.skip></properties>
    </profile>
    <profile>
      <id>chosen-tests</id>
      <activation><property><name>test</name></property></activation>
      <properties><summary.skip>true</summary.skip></properties>
    </profile>
  </profiles>
</project>
