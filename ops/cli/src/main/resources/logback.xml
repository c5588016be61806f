<?xml version="1.0" encoding="UTF-8"?>
<!--
  Log lines go to standard error: warnings by default, more with the verbose option. The
  properties are set by the command line before the first logger is made: starling.log.level,
  starling.log.cluster (only errors by default: what a user should know is in the summary),
  starling.log.stack (none or full), starling.log.form (TEXT or JSON), and starling.log.clear, which erases the progress line before a
  log line is written over it.
-->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <shutdownHook class="ch.qos.logback.core.hook.DefaultShutdownHook"/>
  <turboFilter class="dev.starling.ops.launch.AliasHandshakes"/>
  <turboFilter class="dev.starling.ops.launch.RepeatedWarnings"/>

  <appender name="JSON" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="ch.qos.logback.classic.encoder.JsonEncoder">
      <withSequenceNumber>false</withSequenceNumber>
      <withNanoseconds>false</withNanoseconds>
      <withContext>false</withContext>
      <withMDC>false</withMDC>
      <withMessage>false</withMessage>
      <withArguments>false</withArguments>
      <withFormattedMessage>true</withFormattedMessage>
    </encoder>
  </appender>
  <appender name="TEXT" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <charset>UTF-8</charset>
      <pattern>${starling.log.clear:-}%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n%ex{${starling.log.stack:-none}}</pattern>
    </encoder>
  </appender>

  <logger name="dev.starling" level="${starling.log.level:-WARN}"/>
  <logger name="dev.starling.cluster" level="${starling.log.cluster:-ERROR}"/>
  <!-- No summary mentions a certificate that expires soon. -->
  <logger name="dev.starling.cluster.tls" level="${starling.log.level:-WARN}"/>
  <!-- A member of a group has no summary. -->
  <logger name="dev.starling.cluster.group" level="${starling.log.level:-WARN}"/>
  <logger name="akka" level="${starling.log.level:-WARN}"/>
  <!-- The command line reports a port that is in use in a line of its own. -->
  <logger name="akka.io.TcpListener" level="OFF"/>
  <!-- Clients talk to a cluster without joining it on purpose, and either side may exit first. -->
  <logger name="akka.remote.RemoteActorRefProvider" level="ERROR"/>
  <logger name="akka.remote.artery.Association" level="ERROR"/>
  <logger name="akka.stream.Materializer" level="ERROR"/>
  <!-- Its only warning is about connections that are aborted at shutdown. -->
  <logger name="akka.stream.impl.io.TLSActor" level="ERROR"/>
  <!-- Starling logs membership changes itself, and retries messages that are lost during one. -->
  <logger name="akka.cluster.sharding" level="ERROR"/>
  <logger name="akka.cluster.singleton" level="ERROR"/>
  <logger name="javax.jmdns" level="ERROR"/>
  <logger name="org.eclipse.jetty" level="ERROR"/>
  <logger name="org.nd4j" level="ERROR"/>
  <logger name="org.bytedeco" level="ERROR"/>
  <logger name="io.aeron" level="WARN"/>

  <root level="WARN">
    <appender-ref ref="${starling.log.form:-TEXT}"/>
  </root>
</configuration>
