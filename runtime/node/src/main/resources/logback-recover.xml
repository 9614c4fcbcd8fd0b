<?xml version="1.0" encoding="UTF-8"?>
<!-- 'lazuli recover' keeps no log: its report says what it has found. -->
<configuration>
  <root level="OFF"/>
</configuration>
