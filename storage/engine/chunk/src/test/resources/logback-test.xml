<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{0} %msg%n</pattern></encoder>
  </appender>
  <logger name="io.netty" level="WARN"/>
  <!-- Files are damaged and deleted on purpose. -->
  <logger name="io.lazuli.storage.chunk.local" level="OFF"/>
  <root level="WARN"><appender-ref ref="out"/></root>
</configuration>
