<?xml version="1.0" encoding="UTF-8"?>
<!-- What both archives contain. They are packed from this folder, so that each of its folders has an entry with a mode. Otherwise the umask
     of the user who unpacks would decide. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>content</id>
  <formats><format>dir</format></formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <files>
    <file><source>../flotilla</source><outputDirectory>bin</outputDirectory></file>
    <file><source>../application.conf</source><outputDirectory>conf</outputDirectory></file>
    <file><source>../node/jvm/node.options</source><outputDirectory>conf</outputDirectory></file>
    <file><source>../node/jvm/start-node</source><outputDirectory>lib</outputDirectory></file>
    <file><source>../node/target/flotilla-node-${project.version}.jar</source><outputDirectory>lib</outputDirectory></file>
    <file><source>target/rocksdbjni-${rocksdb.version}.jar</source><outputDirectory>lib</outputDirectory></file>
    <file><source>target/zstd-jni-${zstd.version}.jar</source><outputDirectory>lib</outputDirectory></file>
    <file><source>../examples/target/flotilla-examples.jar</source><outputDirectory>examples</outputDirectory></file>
    <file><source>../README.md</source></file>
    <file><source>../CHANGELOG.md</source></file>
    <file><source>../CONTRIBUTING.md</source></file>
    <file><source>../SECURITY.md</source></file>
    <file><source>../LICENSE</source></file>
  </files>
  <fileSets>
    <fileSet>
      <!-- The class path of nodes. -->
      <directory>../node/target/lib</directory><outputDirectory>lib</outputDirectory>
      <excludes><exclude>rocksdbjni-*</exclude><exclude>zstd-jni-*</exclude></excludes>
    </fileSet>
    <fileSet>
      <directory>../cli/jvm</directory><outputDirectory>conf</outputDirectory>
      <includes><include>*.options</include></includes>
    </fileSet>
    <fileSet>
      <directory>../deploy</directory><outputDirectory>deploy</outputDirectory>
      <excludes><exclude>update-pods</exclude></excludes>
    </fileSet>
    <fileSet>
      <directory>../deploy</directory><outputDirectory>deploy</outputDirectory>
      <includes><include>update-pods</include></includes><fileMode>0755</fileMode>
    </fileSet>
    <fileSet>
      <directory>../docs</directory><outputDirectory>docs</outputDirectory>
      <excludes><exclude>screenshots</exclude></excludes>
    </fileSet>
    <fileSet><directory>../examples/streaming</directory><outputDirectory>examples/streaming</outputDirectory></fileSet>
    <fileSet><directory>../examples/src/main</directory><outputDirectory>examples/src/main</outputDirectory></fileSet>
    <!-- docs/request-paths.md links to these sources. -->
    <fileSet><directory>../actors/src/main/java</directory><outputDirectory>actors/src/main/java</outputDirectory></fileSet>
    <fileSet><directory>../cluster/src/main/java</directory><outputDirectory>cluster/src/main/java</outputDirectory></fileSet>
    <fileSet><directory>../file-store/src/main/java</directory><outputDirectory>file-store/src/main/java</outputDirectory></fileSet>
    <fileSet><directory>../http-api/src/main/java</directory><outputDirectory>http-api/src/main/java</outputDirectory></fileSet>
    <fileSet><directory>../kv-service/src/main/java</directory><outputDirectory>kv-service/src/main/java</outputDirectory></fileSet>
    <fileSet><directory>../node/src/main/java</directory><outputDirectory>node/src/main/java</outputDirectory></fileSet>
    <fileSet><directory>../persistence/src/main/java</directory><outputDirectory>persistence/src/main/java</outputDirectory></fileSet>
    <fileSet><directory>../protocols/etcd/src/main/java</directory><outputDirectory>protocols/etcd/src/main/java</outputDirectory></fileSet>
    <fileSet><directory>../protocols/s3/src/main/java</directory><outputDirectory>protocols/s3/src/main/java</outputDirectory></fileSet>
    <fileSet><directory>licenses</directory><outputDirectory>licenses</outputDirectory></fileSet>
  </fileSets>
  <dependencySets>
    <dependencySet>
      <!-- What commands need in addition. -->
      <outputDirectory>lib/cli</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
      <useTransitiveFiltering>true</useTransitiveFiltering>
      <excludes>
        <exclude>io.flotilla:flotilla-node</exclude><exclude>io.flotilla:flotilla-examples</exclude>
        <!-- Nodes have these too, but the commands reach them by a shorter path. -->
        <exclude>commons-io:commons-io</exclude><exclude>commons-codec:commons-codec</exclude>
      </excludes>
    </dependencySet>
  </dependencySets>
</assembly>
