<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-conformance</artifactId>
  <name>Lazuli conformance</name>
  <description>Tests with the official Azure SDKs as clients.</description>

  <dependencies>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-protocol</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-journal</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-database</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-testkit-typed_${scala.binary.version}</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-data-tables</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-storage-blob</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-storage-queue</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-storage-common</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-core-http-jdk-httpclient</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-store</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.microsoft</groupId><artifactId>durabletask-client</artifactId><version>1.5.0</version><scope>test</scope></dependency>
    <!-- Its driver is large. It belongs in no module that the launcher builds. -->
    <dependency><groupId>com.microsoft.playwright</groupId><artifactId>playwright</artifactId><version>1.60.0</version><scope>test</scope></dependency>
  </dependencies>

  <properties>
    <lazuli.war-libraries>${project.build.directory}/war-libraries</lazuli.war-libraries>
    <spring-javax.version>5.3.39</spring-javax.version>
    <spring-jakarta.version>6.2.11</spring-jakarta.version>
    <jersey.version>3.1.11</jersey.version>
  </properties>

  <build>
    <plugins>
      <!-- What the WARs of the tests bring. These are no dependencies, because they are two versions of the same libraries. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions><execution>
          <id>war-libraries</id>
          <phase>package</phase>
          <goals><goal>copy</goal></goals>
          <configuration>
            <artifactItems>
              <artifactItem><groupId>org.springframework</groupId><artifactId>spring-aop</artifactId><version>${spring-javax.version}</version><outputDirectory>${lazuli.war-libraries}/javax</outputDirectory></artifactItem>
              <artifactItem><groupId>org.springframework</groupId><artifactId>spring-beans</artifactId><version>${spring-javax.version}</version><outputDirectory>${lazuli.war-libraries}/javax</outputDirectory></artifactItem>
              <artifactItem><groupId>org.springframework</groupId><artifactId>spring-context</artifactId><version>${spring-javax.version}</version><outputDirectory>${lazuli.war-libraries}/javax</outputDirectory></artifactItem>
              <artifactItem><groupId>org.springframework</groupId><artifactId>spring-core</artifactId><version>${spring-javax.version}</version><outputDirectory>${lazuli.war-libraries}/javax</outputDirectory></artifactItem>
              <artifactItem><groupId>org.springframework</groupId><artifactId>spring-jcl</artifactId><version>${spring-javax.version}</version><outputDirectory>${lazuli.war-libraries}/javax</outputDirectory></artifactItem>
              <artifactItem><groupId>org.springframework</groupId><artifactId>spring-expression</artifactId><version>${spring-javax.version}</version><outputDirectory>${lazuli.war-libraries}/javax</outputDirectory></artifactItem>
              <artifactItem><groupId>org.springframework</groupId><artifactId>spring-web</artifactId><version>${spring-javax.version}</version><outputDirectory>${lazuli.war-libraries}/javax</outputDirectory></artifactItem>
              <artifactItem><groupId>org.springframework</groupId><artifactId>spring-webmvc</artifactId><version>${spring-javax.version}</version><outputDirectory>${lazuli.war-libraries}/javax</outputDirectory></artifactItem>
              <artifactItem><groupId>javax.servlet</groupId><artifactId>jstl</artifactId><version>1.2</version><outputDirectory>${lazuli.war-libraries}/javax</outputDirectory></artifactItem>
              <artifactItem><groupId>org.springframework</groupId><artifactId>spring-aop</artifactId><version>${spring-jakarta.version}</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>org.springframework</groupId><artifactId>spring-beans</artifactId><version>${spring-jakarta.version}</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>org.springframework</groupId><artifactId>spring-context</artifactId><version>${spring-jakarta.version}</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>org.springframework</groupId><artifactId>spring-core</artifactId><version>${spring-jakarta.version}</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>org.springframework</groupId><artifactId>spring-jcl</artifactId><version>${spring-jakarta.version}</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>org.springframework</groupId><artifactId>spring-expression</artifactId><version>${spring-jakarta.version}</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>org.springframework</groupId><artifactId>spring-web</artifactId><version>${spring-jakarta.version}</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>org.springframework</groupId><artifactId>spring-webmvc</artifactId><version>${spring-jakarta.version}</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>io.micrometer</groupId><artifactId>micrometer-observation</artifactId><version>${micrometer.version}</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>io.micrometer</groupId><artifactId>micrometer-commons</artifactId><version>${micrometer.version}</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>org.glassfish.jersey.containers</groupId><artifactId>jersey-container-servlet</artifactId><version>${jersey.version}</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>org.glassfish.jersey.containers</groupId><artifactId>jersey-container-servlet-core</artifactId><version>${jersey.version}</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>org.glassfish.jersey.core</groupId><artifactId>jersey-common</artifactId><version>${jersey.version}</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>org.glassfish.jersey.core</groupId><artifactId>jersey-server</artifactId><version>${jersey.version}</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>org.glassfish.jersey.core</groupId><artifactId>jersey-client</artifactId><version>${jersey.version}</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>org.glassfish.jersey.inject</groupId><artifactId>jersey-hk2</artifactId><version>${jersey.version}</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>org.glassfish.hk2</groupId><artifactId>hk2-locator</artifactId><version>3.0.6</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>org.glassfish.hk2</groupId><artifactId>hk2-api</artifactId><version>3.0.6</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>org.glassfish.hk2</groupId><artifactId>hk2-utils</artifactId><version>3.0.6</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>org.glassfish.hk2.external</groupId><artifactId>aopalliance-repackaged</artifactId><version>3.0.6</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>org.javassist</groupId><artifactId>javassist</artifactId><version>3.30.2-GA</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>jakarta.ws.rs</groupId><artifactId>jakarta.ws.rs-api</artifactId><version>3.1.0</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>jakarta.validation</groupId><artifactId>jakarta.validation-api</artifactId><version>3.0.2</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>jakarta.inject</groupId><artifactId>jakarta.inject-api</artifactId><version>2.0.1</version><outputDirectory>${lazuli.war-libraries}/jakarta</outputDirectory></artifactItem>
              <artifactItem><groupId>com.sun.xml.ws</groupId><artifactId>jaxws-tools</artifactId><version>${metro.version}</version><outputDirectory>${lazuli.war-libraries}/wsimport</outputDirectory></artifactItem>
              <artifactItem><groupId>com.sun.xml.bind</groupId><artifactId>jaxb-xjc</artifactId><version>4.0.5</version><outputDirectory>${lazuli.war-libraries}/wsimport</outputDirectory></artifactItem>
            </artifactItems>
          </configuration>
        </execution></executions>
      </plugin>
      <!-- Tests named *IT start real clouds from the distribution, which is there from the package phase on. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
        <executions><execution>
          <goals><goal>integration-test</goal><goal>verify</goal></goals>
        </execution></executions>
        <configuration><systemPropertyVariables>
          <junit.jupiter.execution.parallel.mode.classes.default>${lazuli.test.class-mode}</junit.jupiter.execution.parallel.mode.classes.default>
        </systemPropertyVariables></configuration>
      </plugin>
    </plugins>
  </build>
</project>
