<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.flotilla</groupId>
    <artifactId>flotilla-parent</artifactId>
    <version>2.0.0</version>
    <relativePath>../../parent/pom.xml</relativePath>
  </parent>
  <artifactId>flotilla-spring</artifactId>
  <name>Flotilla for Spring</name>
  <description>Auto-configuration for Spring Boot, and locks for Spring Integration and ShedLock.</description>

  <properties>
    <surefire.jit>-XX:TieredStopAtLevel=1</surefire.jit>
  </properties>

  <dependencies>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-client</artifactId></dependency>
    <!-- The application brings Spring, in its own version. -->
    <dependency>
      <groupId>org.springframework.integration</groupId><artifactId>spring-integration-core</artifactId>
      <version>${spring-integration.version}</version><scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-autoconfigure</artifactId>
      <version>${spring-boot.version}</version><scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-health</artifactId>
      <version>${spring-boot.version}</version><scope>provided</scope>
    </dependency>
    <!-- Boot 3 has its health classes here. -->
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-actuator</artifactId>
      <version>${spring-boot3.version}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Otherwise the compiler warns about the annotations of the health classes. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><scope>provided</scope></dependency>
    <dependency>
      <groupId>net.javacrumbs.shedlock</groupId><artifactId>shedlock-core</artifactId>
      <version>${shedlock.version}</version><scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId>
      <version>${micrometer.version}</version><scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-test</artifactId>
      <version>${spring-boot.version}</version><scope>test</scope>
    </dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-junit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- Tests the auto-configuration again, with Boot 3 instead of Boot 4. -->
      <id>full</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>boot3</id><phase>integration-test</phase><goals><goal>test</goal></goals>
                <configuration>
                  <test>FlotillaAutoConfigurationTest</test>
                  <reportNameSuffix>boot3</reportNameSuffix>
                  <systemPropertyVariables><boot3>true</boot3></systemPropertyVariables>
                  <classpathDependencyExcludes><exclude>org.springframework*:*</exclude></classpathDependencyExcludes>
                  <additionalClasspathDependencies>
                    <dependency>
                      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-integration</artifactId>
                      <version>${spring-boot3.version}</version>
                      <exclusions>
                        <exclusion><groupId>*</groupId><artifactId>spring-boot-starter-logging</artifactId></exclusion>
                        <exclusion><groupId>io.projectreactor</groupId><artifactId>*</artifactId></exclusion>
                        <exclusion><groupId>io.micrometer</groupId><artifactId>*</artifactId></exclusion>
                      </exclusions>
                    </dependency>
                    <dependency>
                      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-actuator</artifactId>
                      <version>${spring-boot3.version}</version>
                      <exclusions><exclusion><groupId>io.micrometer</groupId><artifactId>*</artifactId></exclusion></exclusions>
                    </dependency>
                    <dependency>
                      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-test</artifactId>
                      <version>${spring-boot3.version}</version>
                      <exclusions><exclusion><groupId>io.micrometer</groupId><artifactId>*</artifactId></exclusion></exclusions>
                    </dependency>
                  </additionalClasspathDependencies>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
