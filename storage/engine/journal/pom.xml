<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-journal</artifactId>
  <name>Lazuli journal</name>
  <description>The Pekko Persistence journal and snapshot store on the replicated store.</description>

  <dependencies>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-kernel</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-model</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-store</artifactId></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-persistence-typed_${scala.binary.version}</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-store</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-testkit-typed_${scala.binary.version}</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The system tests hold the plug-ins of roles to the same contracts. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions><execution>
          <goals><goal>test-jar</goal></goals>
          <configuration><includes>
            <include>**/*Contract.class</include>
            <include>**/PluginUnderTest.class</include>
          </includes></configuration>
        </execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
