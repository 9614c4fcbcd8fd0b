<?xml version="1.0" encoding="UTF-8"?>
<!-- A node's log: bounded, in the data directory. What must be seen by the person who starts a node goes to standard error. -->
<configuration>
  <appender name="FILE" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${lazuli.log.dir:-${java.io.tmpdir}}/node.log</file>
    <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
      <fileNamePattern>${lazuli.log.dir:-${java.io.tmpdir}}/node.%i.log</fileNamePattern>
      <minIndex>1</minIndex>
      <maxIndex>4</maxIndex>
    </rollingPolicy>
    <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
      <maxFileSize>10MB</maxFileSize>
    </triggeringPolicy>
    <encoder class="io.lazuli.monitor.metrics.LogEncoder">
      <format>${lazuli.log.format:-text}</format>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{24} %msg%replace(%kvp{NONE}){'^(?=.)', ' '}%n%ex{12}</pattern>
    </encoder>
  </appender>

  <!-- Nobody waits for a disk that hangs: what does not fit into the queue is left out. NodeLog empties it at the end. -->
  <appender name="QUEUE" class="ch.qos.logback.classic.AsyncAppender">
    <filter class="io.lazuli.monitor.metrics.RepeatedWarnings"/>
    <appender-ref ref="FILE"/>
    <queueSize>4096</queueSize>
    <discardingThreshold>0</discardingThreshold>
    <neverBlock>true</neverBlock>
  </appender>

  <!-- Says ERROR whenever a peer is down, which the cluster's own messages tell better. -->
  <logger name="com.alipay.sofa.jraft.rpc.impl.AbstractClientService" level="OFF"/>
  <logger name="com.alipay.sofa.jraft" level="ERROR"/>
  <logger name="com.alipay.sofa.common" level="WARN"/>
  <logger name="io.vertx" level="WARN"/>
  <logger name="io.netty" level="WARN"/>
  <logger name="org.apache.pekko.remote" level="WARN"/>
  <logger name="org.apache.pekko.cluster.ddata" level="WARN"/>
  <root level="${lazuli.log.level:-INFO}">
    <appender-ref ref="QUEUE"/>
  </root>
</configuration>
