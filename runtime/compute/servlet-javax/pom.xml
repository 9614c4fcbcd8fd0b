<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-servlet-javax</artifactId>
  <name>Lazuli servlet-javax</name>
  <description>The servlet container for javax.servlet.</description>

  <dependencies>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-servlet</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty.ee8</groupId><artifactId>jetty-ee8-annotations</artifactId><version>${jetty.version}</version></dependency>
    <dependency><groupId>org.eclipse.jetty.ee8</groupId><artifactId>jetty-ee8-apache-jsp</artifactId><version>${jetty.version}</version></dependency>
    <dependency><groupId>org.eclipse.jetty.ee8</groupId><artifactId>jetty-ee8-glassfish-jstl</artifactId><version>${jetty.version}</version></dependency>
    <dependency><groupId>org.eclipse.jetty.ee8.websocket</groupId><artifactId>jetty-ee8-websocket-javax-server</artifactId><version>${jetty.version}</version></dependency>
    <!-- Compiles pages. -->
    <dependency><groupId>org.eclipse.jdt</groupId><artifactId>ecj</artifactId><version>${ecj.version}</version><scope>runtime</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- target/lib is the container's class path. The node's module copies it into the distribution. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration><outputDirectory>${project.build.directory}/lib</outputDirectory></configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions><execution>
          <id>libraries</id>
          <phase>package</phase>
          <goals><goal>copy-dependencies</goal></goals>
          <configuration>
            <includeScope>runtime</includeScope>
            <outputDirectory>${project.build.directory}/lib</outputDirectory>
            <useBaseVersion>true</useBaseVersion>
          </configuration>
        </execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
