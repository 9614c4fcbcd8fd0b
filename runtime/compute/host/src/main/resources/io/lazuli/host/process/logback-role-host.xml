<!-- SLF4J in a role host: what a role's libraries log goes where its System.out goes, to the instance's log. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%-5level %logger{0} - %msg%n</pattern>
    </encoder>
  </appender>
  <!-- These two write a routine line at each start and end of an actor system. -->
  <logger name="org.apache.pekko.event.slf4j.Slf4jLogger" level="WARN"/>
  <logger name="org.apache.pekko.actor.CoordinatedShutdown" level="WARN"/>
  <root level="INFO">
    <appender-ref ref="OUT"/>
  </root>
</configuration>
