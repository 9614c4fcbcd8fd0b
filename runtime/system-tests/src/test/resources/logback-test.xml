<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n%ex{3}</pattern></encoder>
  </appender>
  <!-- The official client logs every error that a case provokes. -->
  <logger name="com.azure" level="OFF"/>
  <include resource="io/lazuli/testing/logback-libraries.xml"/>
  <root level="${lazuli.log.level:-WARN}"><appender-ref ref="console"/></root>
</configuration>
