<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-testing</artifactId>
  <name>Lazuli testing</name>
  <description>A cloud of real nodes in the JVM of a test. It is no part of the distribution.</description>

  <dependencies>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-node</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-cli</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-database</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.swagger.parser.v3</groupId><artifactId>swagger-parser-v3</artifactId><version>2.1.49</version><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>2.0.8</version><scope>test</scope></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
        <configuration><systemPropertyVariables>
          <junit.jupiter.execution.parallel.mode.classes.default>${lazuli.test.class-mode}</junit.jupiter.execution.parallel.mode.classes.default>
        </systemPropertyVariables></configuration>
      </plugin>
    </plugins>
  </build>
</project>
