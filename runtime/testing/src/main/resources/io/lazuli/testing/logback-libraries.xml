<!-- For the logback-test.xml of a module that starts a TestCloud. These libraries log every attempt to reach a stopped node. -->
<included>
  <logger name="com.alipay.sofa" level="OFF"/>
  <logger name="org.apache.pekko.remote" level="ERROR"/>
  <logger name="org.apache.pekko.stream" level="ERROR"/>
</included>
