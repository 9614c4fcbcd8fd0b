<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lazuli</groupId>
    <artifactId>lazuli</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lazuli-node</artifactId>
  <name>Lazuli node</name>
  <description>Main, guardian, wiring; the only module that sees everything.</description>

  <dependencies>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-kernel</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-security</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-api</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-model</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-store</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-journal</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-partition</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-chunk</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-protocol</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-host</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-fabric</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-gateway</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-meter</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-backup</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-admin</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-cli</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-service</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-cluster</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-vault</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-identity</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-database</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-audit</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-certs</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-fleet</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-network</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-volume</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-image</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-builder</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-shell</artifactId></dependency>
    <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-entity</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-workflow-link</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-monitor</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-storage-service</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-workflow</artifactId></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-webdav</artifactId></dependency>
    <!-- Not needed by the node: they make samples, testkit and servlet containers be built before, which are part of the distribution. -->
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-sample-word-count</artifactId><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-sample-guestbook</artifactId><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-sample-cart</artifactId><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-sample-order</artifactId><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-role-testkit</artifactId><version>${project.version}</version>
      <type>pom</type><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-sample-soap</artifactId><version>${project.version}</version>
      <type>pom</type><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-servlet-javax</artifactId><version>${project.version}</version>
      <type>pom</type><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-servlet-jakarta</artifactId><version>${project.version}</version>
      <type>pom</type><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-testkit-typed_${scala.binary.version}</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-storage-queue</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-storage-common</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-core-http-jdk-httpclient</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-partition</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>

  <properties>
    <lazuli.distribution>${project.build.directory}/lazuli</lazuli.distribution>
  </properties>

  <build>
    <plugins>
      <!-- The distribution that runtime/bin/lazuli runs: bin/, lib/, servlet/, samples/, feeder-lib/, conf/, repository/. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${lazuli.distribution}/lib</outputDirectory>
          <!-- One jar on the class path that names the others: the same order each time, as class data archives need. -->
          <archive><manifest><addClasspath>true</addClasspath><useUniqueVersions>false</useUniqueVersions></manifest></archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions><execution>
          <id>libraries</id>
          <phase>package</phase>
          <goals><goal>copy-dependencies</goal></goals>
          <configuration>
            <includeScope>runtime</includeScope>
            <outputDirectory>${lazuli.distribution}/lib</outputDirectory>
            <useBaseVersion>true</useBaseVersion>
          </configuration>
        </execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version>
        <executions><execution>
          <id>distribution</id>
          <phase>package</phase>
          <goals><goal>run</goal></goals>
          <configuration>
            <target>
              <property name="root" value="${project.basedir}/../.."/>
              <property name="sample" value="${root}/samples/word-count/target"/>
              <copy file="${sample}/word-count.jar" tofile="${lazuli.distribution}/samples/word-count.jar" preservelastmodified="true"/>
              <copy file="${root}/samples/guestbook/target/guestbook.jar" todir="${lazuli.distribution}/samples" preservelastmodified="true"/>
              <copy file="${root}/samples/cart/target/cart.jar" todir="${lazuli.distribution}/samples" preservelastmodified="true"/>
              <copy file="${root}/samples/order/target/order.jar" todir="${lazuli.distribution}/samples" preservelastmodified="true"/>
              <copy file="${root}/samples/soap/target/soap.war" todir="${lazuli.distribution}/samples" preservelastmodified="true"/>
              <sync todir="${lazuli.distribution}/servlet/javax"><fileset dir="${root}/runtime/compute/servlet-javax/target/lib"/></sync>
              <sync todir="${lazuli.distribution}/servlet/jakarta"><fileset dir="${root}/runtime/compute/servlet-jakarta/target/lib"/></sync>
              <copy todir="${lazuli.distribution}/feeder-lib" preservelastmodified="true"><fileset dir="${sample}/feeder-lib"/></copy>
              <copy todir="${lazuli.distribution}/conf" preservelastmodified="true"><fileset dir="${root}/conf"/></copy>
              <copy file="${root}/runtime/dist/debian/lazuli.service" todir="${lazuli.distribution}/conf"/>
              <copy file="${root}/runtime/dist/debian/lazuli.apparmor" todir="${lazuli.distribution}/conf"/>
              <!-- The manual, and all that it links to. Pages of an earlier build may have moved since. -->
              <delete includeEmptyDirs="true"><fileset dir="${lazuli.distribution}" includes="runtime/**,storage/**,samples/**/*.md"/></delete>
              <copy todir="${lazuli.distribution}" preservelastmodified="true" includeEmptyDirs="false">
                <fileset dir="${root}">
                  <include name="LICENSE"/><include name="README.md"/>
                  <include name="runtime/*/*.md"/><include name="storage/*/*.md"/>
                  <include name="runtime/*/*/*.md"/><include name="storage/*/*/*.md"/>
                  <include name="runtime/docs/*.png"/><include name="samples/*/docs/*"/>
                  <include name="samples/*/README.md"/><include name="samples/*/pom.xml"/><include name="samples/*/src/**"/>
                  <include name="runtime/platform/cluster/src/main/resources/lazuli-crowded.conf"/>
                  <include name="storage/conformance/clients/nginx.conf"/><include name="storage/conformance/clients/jobs.sh"/>
                  <include name="storage/engine/protocol/src/main/resources/reference.conf"/>
                  <include name="storage/services/workflow/src/main/protobuf/lazuli/workflow/stored.proto"/>
                  <exclude name="*/*/target/**"/>
                </fileset>
              </copy>
              <copy todir="${lazuli.distribution}/bin" preservelastmodified="true"><fileset dir="${root}/runtime/bin"/></copy>
              <chmod file="${lazuli.distribution}/bin/lazuli" perm="755"/>
              <exec executable="sh" failonerror="true">
                <arg file="${root}/runtime/dist/make-repository"/><arg value="${project.version}"/><arg file="${lazuli.distribution}"/>
                <env key="MAVEN_JDK" value="${java.home}"/>
              </exec>
              <exec executable="sh" output="${lazuli.distribution}/build.properties" logError="true" failonerror="true">
                <arg file="${root}/runtime/dist/describe-build"/><arg value="${project.version}"/>
              </exec>
              <touch file="${lazuli.distribution}/built"/>
            </target>
          </configuration>
        </execution></executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- As in the parent. Without it, the launcher adds the sample at its first deploy. -->
    <profile>
      <id>team-site</id>
      <activation><property><name>!lazuli.without-team-site</name></property></activation>
      <dependencies>
        <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-sample-team-site</artifactId><version>${project.version}</version>
          <type>pom</type><scope>provided</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      </dependencies>
      <build><plugins><plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId>
        <executions><execution>
          <id>team-site</id>
          <phase>package</phase>
          <goals><goal>run</goal></goals>
          <configuration><target>
            <copy file="${project.basedir}/../../samples/team-site/target/team-site.jar" todir="${lazuli.distribution}/samples"/>
          </target></configuration>
        </execution></executions>
      </plugin></plugins></build>
    </profile>
  </profiles>
</project>
