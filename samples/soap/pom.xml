<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-sample-soap</artifactId>
  <packaging>war</packaging>
  <name>Lazuli sample-soap</name>
  <description>A WAR with a SOAP service and a JSP page. It knows nothing of Lazuli.</description>

  <dependencies>
    <dependency><groupId>jakarta.servlet</groupId><artifactId>jakarta.servlet-api</artifactId><version>6.1.0</version><scope>provided</scope></dependency>
    <!-- Metro, an implementation of JAX-WS. The JDK has a parser for XML, and the service sends no mail. -->
    <dependency><groupId>com.sun.xml.ws</groupId><artifactId>jaxws-rt</artifactId><version>${metro.version}</version>
      <exclusions>
        <exclusion><groupId>com.fasterxml.woodstox</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.eclipse.angus</groupId><artifactId>angus-mail</artifactId></exclusion>
      </exclusions></dependency>
  </dependencies>

  <build>
    <finalName>soap</finalName>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-war-plugin</artifactId><version>3.5.1</version></plugin>
    </plugins>
  </build>
</project>
