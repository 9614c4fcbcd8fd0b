<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-host</artifactId>
  <name>Lazuli host</name>
  <description>Runs role instances under supervision.</description>

  <dependencies>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-kernel</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-security</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-client</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-packing</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-spec</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-role-api</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-role-support</artifactId></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-typed_${scala.binary.version}</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-testkit-typed_${scala.binary.version}</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The tests of sessions need a terminal, so they run a node agent in the module of shells. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions><execution>
          <goals><goal>test-jar</goal></goals>
          <configuration><includes>
            <include>**/agent/*Fixture*.class</include>
            <include>**/agent/EmptyNetworks*.class</include>
            <include>**/agent/FakeVolumes*.class</include>
          </includes></configuration>
        </execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
