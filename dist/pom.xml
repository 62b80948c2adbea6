<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.flotilla</groupId>
    <artifactId>flotilla-parent</artifactId>
    <version>1.5.0</version>
    <relativePath>../parent/pom.xml</relativePath>
  </parent>
  <artifactId>flotilla-dist</artifactId>
  <packaging>pom</packaging>
  <name>Flotilla archive</name>
  <description>The archive that users install.</description>

  <dependencies>
    <!-- First, so that a library which both programs need counts as the node's. -->
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-node</artifactId></dependency>
    <dependency>
      <groupId>io.flotilla</groupId><artifactId>flotilla-cli-simulator</artifactId>
      <!-- The commands reach it by a shorter path than the node, so Maven would count it as theirs. -->
      <exclusions><exclusion><groupId>io.flotilla</groupId><artifactId>flotilla-persistence</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.flotilla</groupId><artifactId>flotilla-examples</artifactId><version>${project.version}</version></dependency>
  </dependencies>

  <build>
    <finalName>flotilla-${project.version}</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>remove-old-content</id><phase>prepare-package</phase><goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset><directory>${project.build.directory}/content</directory></fileset>
                <fileset><directory>${project.build.directory}/runtime</directory></fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version>
        <configuration>
          <appendAssemblyId>false</appendAssemblyId>
          <attach>false</attach>
          <tarLongFileMode>posix</tarLongFileMode>
          <!-- Otherwise root would unpack files that belong to the user id of the builder. -->
          <overrideUid>0</overrideUid><overrideUserName>root</overrideUserName>
          <overrideGid>0</overrideGid><overrideGroupName>root</overrideGroupName>
        </configuration>
        <executions>
          <execution>
            <id>rocksdb</id><phase>prepare-package</phase><goals><goal>single</goal></goals>
            <configuration>
              <descriptors><descriptor>src/assembly/rocksdb.xml</descriptor></descriptors>
              <finalName>rocksdbjni-${rocksdb.version}</finalName>
            </configuration>
          </execution>
          <execution>
            <id>content</id><phase>prepare-package</phase><goals><goal>single</goal></goals>
            <configuration>
              <descriptors><descriptor>src/assembly/content.xml</descriptor></descriptors>
              <finalName>content</finalName>
            </configuration>
          </execution>
          <execution>
            <id>archive</id><phase>package</phase><goals><goal>single</goal></goals>
            <configuration><descriptors><descriptor>src/assembly/archive.xml</descriptor></descriptors></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>linux</id>
      <activation><os><name>linux</name></os></activation>
      <properties><dist.os>linux</dist.os></properties>
    </profile>
    <profile>
      <id>macos</id>
      <activation><os><family>mac</family></os></activation>
      <properties><dist.os>macos</dist.os></properties>
    </profile>
    <profile>
      <!-- Builds a second archive, which has a Java runtime for the platform of this machine. -->
      <id>runtime</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>prepare-package</phase><goals><goal>exec</goal></goals>
                <configuration>
                  <executable>${jdk.bin}jlink</executable>
                  <arguments>
                    <argument>@src/assembly/jlink.options</argument>
                    <argument>--output=${project.build.directory}/runtime</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId>
            <executions>
              <execution>
                <id>archive-with-runtime</id><phase>package</phase><goals><goal>single</goal></goals>
                <configuration>
                  <descriptors><descriptor>src/assembly/archive-with-runtime.xml</descriptor></descriptors>
                  <finalName>flotilla-${project.version}-${dist.os}-${os.arch}</finalName>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
