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
  <artifactId>flotilla-client</artifactId>
  <name>Flotilla client</name>
  <description>The thin client: HTTP, tokens and TLS, without any dependency.</description>

  <properties>
    <!-- This module can be built without any other. -->
    <javac.archive.directory>${project.build.directory}</javac.archive.directory>
    <surefire.jit>-XX:TieredStopAtLevel=1</surefire.jit>
  </properties>

  <dependencies>
    <!-- Optional, because the jar contains a copy. -->
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId><optional>true</optional></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Otherwise a second build would shade the jar of the first one again. -->
          <forceCreation>${client.jar.always}</forceCreation>
          <archive><manifestEntries><Automatic-Module-Name>io.flotilla.client</Automatic-Module-Name></manifestEntries></archive>
        </configuration>
      </plugin>
      <plugin>
        <!-- Moves jackson-core into another package, so that it cannot conflict with the version of an application. -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId><version>3.6.2</version>
        <executions>
          <execution>
            <phase>${client.shade.phase}</phase><goals><goal>shade</goal></goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <relocations>
                <relocation><pattern>tools.jackson.core</pattern><shadedPattern>shaded.io.flotilla.jackson</shadedPattern></relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>tools.jackson.core:jackson-core</artifact>
                  <excludes>
                    <exclude>module-info.class</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/maven/**</exclude>
                    <exclude>META-INF/services/**</exclude>
                    <exclude>META-INF/versions/**</exclude>
                  </excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
