<?xml version="1.0" encoding="UTF-8"?>
<!-- Logs go to standard error, or to files of at most 60 MB with -Dflotilla.log.to=files and -Dflotilla.log.file=FILE. Logback's default level is
     DEBUG, which would slow a node down by a factor of four. -->
<configuration>
  <import class="ch.qos.logback.classic.encoder.PatternLayoutEncoder"/>
  <import class="ch.qos.logback.core.ConsoleAppender"/>
  <import class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy"/>
  <import class="ch.qos.logback.core.rolling.RollingFileAppender"/>
  <import class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy"/>
  <import class="ch.qos.logback.core.status.NopStatusListener"/>
  <statusListener class="NopStatusListener"/>
  <turboFilter class="io.flotilla.node.RepeatedWarnings"/>
  <conversionRule conversionWord="printableMessage" class="io.flotilla.node.PrintableMessage"/>
  <property name="format" value="%d{yyyy-MM-dd'T'HH:mm:ss.SSS} %-5level %logger{24} - %printableMessage%n"/>

  <appender name="stderr" class="ConsoleAppender">
    <target>System.err</target>
    <encoder class="PatternLayoutEncoder"><pattern>${format}</pattern></encoder>
  </appender>

  <!-- Logback creates an appender only if it is referenced. -->
  <appender name="files" class="RollingFileAppender">
    <file>${flotilla.log.file}</file>
    <rollingPolicy class="FixedWindowRollingPolicy">
      <fileNamePattern>${flotilla.log.file}.%i</fileNamePattern>
      <minIndex>1</minIndex>
      <maxIndex>5</maxIndex>
    </rollingPolicy>
    <triggeringPolicy class="SizeBasedTriggeringPolicy">
      <maxFileSize>10MB</maxFileSize>
    </triggeringPolicy>
    <encoder class="PatternLayoutEncoder"><pattern>${format}</pattern></encoder>
  </appender>

  <!-- With a level of its own, the audit log ignores flotilla.log.level. -->
  <logger name="flotilla.audit" level="INFO"/>
  <logger name="org.apache.pekko" level="${pekko.log.level:-WARN}"/>
  <!-- It would print its settings during "zk export". -->
  <logger name="org.apache.zookeeper.server.persistence.SnapStream" level="WARN"/>
  <root level="${flotilla.log.level:-INFO}">
    <appender-ref ref="${flotilla.log.to:-stderr}"/>
  </root>
</configuration>
