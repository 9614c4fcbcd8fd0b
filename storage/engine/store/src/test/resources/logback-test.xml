<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{0} %msg%n</pattern></encoder>
  </appender>
  <!-- Peers that are down on purpose are errors to the consensus library. -->
  <logger name="com.alipay.sofa.jraft" level="OFF"/>
  <logger name="com.alipay.sofa.jraft.core.FSMCallerImpl" level="ERROR"/>
  <logger name="io.netty" level="WARN"/>
  <root level="WARN"><appender-ref ref="out"/></root>
</configuration>
