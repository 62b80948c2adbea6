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
  <artifactId>flotilla-cli-simulator</artifactId>
  <name>Flotilla command line simulator</name>
  <description>The work of "flotilla simulate". The launcher builds it only for that command.</description>

  <properties>
    <surefire.jit>-XX:TieredStopAtLevel=1</surefire.jit>
    <libraries.phase>package</libraries.phase>
  </properties>

  <dependencies>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-cli</artifactId></dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-simulation</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compileSourceRoots>
                <root>${project.basedir}/src/test/java</root>
                <root>${project.basedir}/../../src/test/shared/commands</root>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- What this command needs in addition to the class path of the others: see 'flotilla'. -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <configuration><includeArtifactIds>flotilla-simulation,flotilla-simulation-engine</includeArtifactIds></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
