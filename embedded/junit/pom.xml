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
  <artifactId>flotilla-junit</artifactId>
  <name>Flotilla JUnit extension</name>
  <description>A cluster for the tests of an application.</description>

  <properties>
    <surefire.jit>-XX:TieredStopAtLevel=1</surefire.jit>
  </properties>

  <dependencies>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-client</artifactId></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-embedded</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>compile</scope></dependency>
    <!-- Only the tests of a Spring application load the class that uses these. -->
    <dependency>
      <groupId>org.springframework</groupId><artifactId>spring-context</artifactId>
      <version>${spring.version}</version><scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework</groupId><artifactId>spring-test</artifactId>
      <version>${spring.version}</version><scope>provided</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- Runs the tests again, with JUnit 6 instead of JUnit 5. -->
      <id>full</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>junit6</id><phase>integration-test</phase><goals><goal>test</goal></goals>
                <configuration>
                  <reportNameSuffix>junit6</reportNameSuffix>
                  <systemPropertyVariables><junit.version>${junit6.version}</junit.version></systemPropertyVariables>
                  <classpathDependencyExcludes><exclude>org.junit*:*</exclude></classpathDependencyExcludes>
                  <additionalClasspathDependencies>
                    <dependency>
                      <groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>${junit6.version}</version>
                    </dependency>
                    <dependency>
                      <groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><version>${junit6.version}</version>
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
