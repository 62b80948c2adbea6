<?xml version="1.0" encoding="UTF-8"?>
<!-- The archive for machines without Java. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>archive-with-runtime</id>
  <formats><format>tar.gz</format></formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <fileSets>
    <fileSet>
      <directory>target/content</directory><outputDirectory>flotilla-${project.version}</outputDirectory>
      <excludes><exclude>bin/*</exclude><exclude>deploy/update-pods</exclude></excludes>
      <fileMode>0644</fileMode><directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>target/content</directory><outputDirectory>flotilla-${project.version}</outputDirectory>
      <includes><include>bin/*</include><include>deploy/update-pods</include></includes>
      <fileMode>0755</fileMode>
    </fileSet>
    <fileSet>
      <directory>target/runtime</directory><outputDirectory>flotilla-${project.version}/runtime</outputDirectory>
      <excludes><exclude>bin/*</exclude><exclude>lib/jspawnhelper</exclude></excludes>
      <fileMode>0644</fileMode><directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>target/runtime</directory><outputDirectory>flotilla-${project.version}/runtime</outputDirectory>
      <includes><include>bin/*</include><include>lib/jspawnhelper</include></includes>
      <fileMode>0755</fileMode>
    </fileSet>
  </fileSets>
</assembly>
