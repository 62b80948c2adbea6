<?xml version="1.0" encoding="UTF-8"?>
<!-- zstd's jar with only the native libraries for the platforms of rocksdb.xml. The others have 5 MB. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>zstd</id>
  <formats><format>jar</format></formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <dependencySets>
    <dependencySet>
      <useProjectArtifact>false</useProjectArtifact>
      <includes><include>com.github.luben:zstd-jni</include></includes>
      <unpack>true</unpack>
      <unpackOptions>
        <includes>
          <include>com/**</include>
          <include>META-INF/versions/**</include>
          <include>linux/amd64/*</include>
          <include>linux/aarch64/*</include>
          <include>darwin/**</include>
        </includes>
      </unpackOptions>
    </dependencySet>
  </dependencySets>
</assembly>
