<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.lazuli</groupId>
  <artifactId>lazuli</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Lazuli</name>
  <description>A cloud operating system that you run yourself: roles, and blobs, queues and tables that speak the Azure Storage protocol.</description>

  <modules>
    <module>runtime/test-support</module>

    <module>runtime/base/kernel</module>
    <module>runtime/base/net</module>
    <module>runtime/base/security</module>
    <module>runtime/base/api</module>
    <module>runtime/base/packing</module>

    <module>runtime/sdk/role-api</module>
    <module>runtime/sdk/role-support</module>
    <module>runtime/sdk/role-testkit</module>

    <module>storage/engine/model</module>
    <module>storage/engine/client</module>
    <module>storage/engine/store</module>
    <module>storage/engine/chunk</module>
    <module>storage/engine/journal</module>
    <module>storage/engine/partition</module>
    <module>storage/engine/protocol</module>

    <module>runtime/platform/service</module>
    <module>runtime/platform/cluster</module>

    <module>runtime/compute/servlet</module>
    <module>runtime/compute/servlet-javax</module>
    <module>runtime/compute/servlet-jakarta</module>
    <module>runtime/compute/spec</module>
    <module>runtime/compute/host</module>
    <module>runtime/compute/gateway</module>
    <module>runtime/compute/network</module>
    <module>runtime/compute/volume</module>
    <module>runtime/compute/image</module>
    <module>runtime/compute/builder</module>
    <module>runtime/compute/shell</module>
    <module>runtime/compute/fabric</module>
    <module>runtime/compute/entity</module>

    <module>runtime/services/meter</module>
    <module>runtime/services/backup</module>
    <module>runtime/services/console</module>
    <module>runtime/services/admin</module>
    <module>runtime/services/workflow-link</module>
    <module>runtime/services/certs</module>
    <module>runtime/services/fleet</module>
    <module>runtime/services/vault</module>
    <module>runtime/services/identity</module>
    <module>runtime/services/database</module>
    <module>runtime/services/audit</module>
    <module>runtime/services/monitor</module>

    <module>storage/services/workflow</module>
    <module>storage/services/service</module>
    <module>storage/services/webdav</module>

    <module>runtime/client/sync</module>
    <module>runtime/client/cli</module>

    <module>samples/word-count</module>
    <module>samples/guestbook</module>
    <module>samples/cart</module>
    <module>samples/order</module>
    <module>samples/soap</module>

    <module>runtime/node</module>
    <module>runtime/testing</module>
    <module>runtime/dist</module>
    <module>storage/conformance</module>
    <module>runtime/system-tests</module>
    <module>runtime/bench</module>
  </modules>

  <properties>
    <!-- The version of all modules. A release is built with -Drevision=NUMBER. -->
    <revision>0.1.0-SNAPSHOT</revision>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <maven.compiler.parameters>true</maven.compiler.parameters>
    <!-- Released roles are compiled against version 1, which is part of the role API. -->
    <pekko.version>1.7.0</pekko.version>
    <scala.binary.version>2.13</scala.binary.version>
    <kryo.version>5.7.1</kryo.version>
    <jraft.version>1.4.1</jraft.version>
    <!-- A node that is rolled back must open the files that the newer version has written. -->
    <rocksdb.version>9.8.4</rocksdb.version>
    <!-- The Raft library has classes that only version 3 can run. -->
    <protobuf.version>3.25.5</protobuf.version>
    <vertx.version>5.2.3</vertx.version>
    <!-- The newest that has annotations, JSP, JSTL and WebSocket for both javax and jakarta. -->
    <jetty.version>12.1.7</jetty.version>
    <ecj.version>3.46.100</ecj.version>
    <metro.version>4.0.3</metro.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <httpcore.version>5.5.1</httpcore.version>
    <sqlite.version>3.55.0.0</sqlite.version>
    <jackson.version>2.23.1</jackson.version>
    <!-- 1.4.10 refuses unquoted text beside a list or an object, which the service.conf of a stored package may have. -->
    <typesafe-config.version>1.4.9</typesafe-config.version>
    <picocli.version>4.7.7</picocli.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <micrometer.version>1.18.0</micrometer.version>
    <opentelemetry.version>1.68.0</opentelemetry.version>
    <junit.version>6.1.3</junit.version>
    <archunit.version>1.5.1</archunit.version>
    <jmh.version>1.37</jmh.version>
    <!-- How long tests wait for what they expect: on any machine longer than it takes. -->
    <lazuli.test.patience>-Dpekko.actor.testkit.typed.single-expect-default=60s -Dpekko.actor.testkit.typed.default-timeout=60s -Dpekko.actor.testkit.typed.system-shutdown-default=60s -Dpekko.actor.testkit.typed.filter-leeway=60s -Dpekko.test.single-expect-default=60s -Dpekko.test.default-timeout=60s</lazuli.test.patience>
    <!-- RocksDB, Netty and Kryo use native memory or internal access that the JDK warns about. -->
    <lazuli.test.jvm>--enable-native-access=ALL-UNNAMED -Xmx1g -XX:MaxDirectMemorySize=3g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 --sun-misc-unsafe-memory-access=allow ${lazuli.test.patience}</lazuli.test.jvm>
    <!-- JUnit's expression for the tags of the tests that run. System tests have a tag; the class Area lists them. -->
    <lazuli.test.tags>none()</lazuli.test.tags>
    <!-- Where the tests of this build note what they have skipped. -->
    <lazuli.test.skipped>${maven.multiModuleProjectDirectory}/target/skipped-tests/${maven.build.timestamp}</lazuli.test.skipped>
    <!-- JUnit's mode for the classes that start clouds. -->
    <lazuli.test.class-mode>concurrent</lazuli.test.class-mode>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <!-- The first import that names an artifact wins, and the BOM of Vert.x names an older Jackson. -->
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-stack-depchain</artifactId><version>${vertx.version}</version><type>pom</type><scope>import</scope></dependency>

      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-role-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-role-support</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-role-testkit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-kernel</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-net</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-vault</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-identity</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-database</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-audit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-certs</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-fleet</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-network</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-volume</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-image</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-builder</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-shell</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-security</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-model</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-chunk</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-packing</artifactId><version>${project.version}</version></dependency>
      <!-- The BOM of Vert.x names an older one. -->
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>33.8.0-jre</version></dependency>
      <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId><version>5.19.1</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>1.28.0</version></dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>1.6.0-3</version></dependency>
      <dependency><groupId>org.semver4j</groupId><artifactId>semver4j</artifactId><version>6.0.0</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>3.2</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-servlet</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-journal</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-partition</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-protocol</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-workflow</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-webdav</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-sync</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-spec</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-host</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-gateway</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-meter</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-fabric</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-backup</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-admin</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-sample-word-count</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-sample-guestbook</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-sample-cart</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-sample-order</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-service</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-cluster</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-entity</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-workflow-link</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-monitor</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-storage-service</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-test-support</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-testing</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lazuli</groupId><artifactId>lazuli-bench</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-typed_${scala.binary.version}</artifactId><version>${pekko.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-cluster-typed_${scala.binary.version}</artifactId><version>${pekko.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-cluster-sharding-typed_${scala.binary.version}</artifactId><version>${pekko.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-persistence-typed_${scala.binary.version}</artifactId><version>${pekko.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-persistence-query_${scala.binary.version}</artifactId><version>${pekko.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-serialization-jackson_${scala.binary.version}</artifactId><version>${pekko.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-stream_${scala.binary.version}</artifactId><version>${pekko.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-slf4j_${scala.binary.version}</artifactId><version>${pekko.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-testkit-typed_${scala.binary.version}</artifactId><version>${pekko.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-persistence-testkit_${scala.binary.version}</artifactId><version>${pekko.version}</version></dependency>
      <!-- Vert.x uses Jackson 2 where it has both. The jars of Jackson 3 have the same names, by which the launcher finds them. -->
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-core</artifactId><version>${vertx.version}</version>
        <exclusions><exclusion><groupId>tools.jackson.core</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <!-- Only its JSON form of messages needs the utilities, and that is off. -->
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-grpc-server</artifactId><version>${vertx.version}</version>
        <exclusions><exclusion><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId><version>${httpcore.version}</version></dependency>
      <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><version>${sqlite.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcutil-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.shredzone.acme4j</groupId><artifactId>acme4j-client</artifactId><version>5.1.0</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>10.11.2</version></dependency>
      <dependency><groupId>com.esotericsoftware</groupId><artifactId>kryo</artifactId><version>${kryo.version}</version></dependency>
      <dependency><groupId>com.dynatrace.hash4j</groupId><artifactId>hash4j</artifactId><version>0.32.0</version></dependency>
      <dependency><groupId>com.ongres.scram</groupId><artifactId>scram-client</artifactId><version>3.4</version></dependency>
      <dependency><groupId>org.dhatim</groupId><artifactId>fastexcel</artifactId><version>0.20.4</version></dependency>
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>42.7.15</version>
        <exclusions><exclusion><groupId>org.checkerframework</groupId><artifactId>checker-qual</artifactId></exclusion></exclusions></dependency>
      <dependency>
        <groupId>com.alipay.sofa</groupId><artifactId>jraft-core</artifactId><version>${jraft.version}</version>
        <exclusions>
          <exclusion><groupId>com.alipay.sofa</groupId><artifactId>hessian</artifactId></exclusion>
          <exclusion><groupId>io.netty</groupId><artifactId>netty-all</artifactId></exclusion>
          <exclusion><groupId>com.google.guava</groupId><artifactId>guava</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>
      <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId><version>${typesafe-config.version}</version></dependency>
      <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId><version>4.4.1</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>com.azure</groupId><artifactId>azure-storage-blob</artifactId><version>12.33.0</version>
        <exclusions><exclusion><groupId>com.azure</groupId><artifactId>azure-core-http-netty</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>com.azure</groupId><artifactId>azure-storage-queue</artifactId><version>12.29.0</version>
        <exclusions><exclusion><groupId>com.azure</groupId><artifactId>azure-core-http-netty</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>com.azure</groupId><artifactId>azure-data-tables</artifactId><version>12.5.9</version>
        <exclusions><exclusion><groupId>com.azure</groupId><artifactId>azure-core-http-netty</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>com.azure</groupId><artifactId>azure-storage-common</artifactId><version>12.33.0</version>
        <exclusions><exclusion><groupId>com.azure</groupId><artifactId>azure-core-http-netty</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>com.azure</groupId><artifactId>azure-identity</artifactId><version>1.18.4</version>
        <exclusions><exclusion><groupId>com.azure</groupId><artifactId>azure-core-http-netty</artifactId></exclusion></exclusions></dependency>
      <!-- It serves on OkHttp here, so it needs no Netty of its own. -->
      <dependency><groupId>no.nav.security</groupId><artifactId>mock-oauth2-server</artifactId><version>6.0.2</version>
        <exclusions><exclusion><groupId>io.netty</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>com.azure</groupId><artifactId>azure-core-http-jdk-httpclient</artifactId><version>1.1.7</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
          <configuration>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-serial,-classfile,-this-escape</arg>
              <!-- A Maven on an older JDK starts a short-lived javac for each compilation. Otherwise the plug-in leaves these out. -->
              <arg>-J-XX:TieredStopAtLevel=1</arg><arg>-J-XX:+UseSerialGC</arg><arg>-J-Xms256m</arg><arg>-J-XX:-UsePerfData</arg>
            </compilerArgs>
            <showWarnings>true</showWarnings>
          </configuration></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.6.1</version>
          <configuration>
            <argLine>${lazuli.test.jvm}</argLine><trimStackTrace>false</trimStackTrace><groups>${lazuli.test.tags}</groups>
            <systemPropertyVariables><lazuli.test.skipped>${lazuli.test.skipped}</lazuli.test.skipped></systemPropertyVariables>
          </configuration></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId><version>3.6.1</version>
          <configuration>
            <argLine>${lazuli.test.jvm}</argLine><trimStackTrace>false</trimStackTrace><groups>${lazuli.test.tags}</groups>
            <systemPropertyVariables><lazuli.test.skipped>${lazuli.test.skipped}</lazuli.test.skipped></systemPropertyVariables>
          </configuration></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.7.0</version>
        <inherited>false</inherited>
        <executions><execution>
          <goals><goal>enforce</goal></goals>
          <configuration><rules><requireMavenVersion><version>[3.10,)</version></requireMavenVersion></rules></configuration>
        </execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-toolchains-plugin</artifactId><version>3.3.0</version>
        <executions><execution>
          <goals><goal>select-jdk-toolchain</goal></goals>
          <configuration><version>[25,)</version></configuration>
        </execution></executions>
      </plugin>
      <!-- The launcher would find the jars that an earlier build has copied, of versions that are no longer used. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId>
        <executions><execution>
          <id>delete-copied-libraries</id>
          <phase>prepare-package</phase>
          <goals><goal>clean</goal></goals>
          <configuration>
            <excludeDefaultDirectories>true</excludeDefaultDirectories>
            <filesets><fileset>
              <directory>${project.build.directory}</directory>
              <includes><include>*lib/*.jar</include><include>lazuli/*lib/*.jar</include><include>war-libraries/*/*.jar</include></includes>
              <excludes><exclude>*lib/lazuli-*-${project.version}.jar</exclude><exclude>lazuli/*lib/lazuli-*-${project.version}.jar</exclude></excludes>
            </fileset></filesets>
          </configuration>
        </execution></executions>
      </plugin>
      <!-- Maven 3 would install poms with the variable in their version, which no other build can read. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId><version>1.8.0</version>
        <executions><execution>
          <phase>verify</phase>
          <goals><goal>flatten</goal></goals>
          <configuration>
            <flattenMode>resolveCiFriendliesOnly</flattenMode>
            <updatePomFile>true</updatePomFile>
            <outputDirectory>${project.build.directory}</outputDirectory>
          </configuration>
        </execution></executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The launcher builds without this sample, so that a first start downloads none of its libraries, not even their BOMs. -->
    <profile>
      <id>team-site</id>
      <activation><property><name>!lazuli.without-team-site</name></property></activation>
      <modules><module>samples/team-site</module></modules>
    </profile>
    <!-- The launcher compiles no tests. With maven.test.skip there would be no test jars, which Maven must resolve. Here they are empty. -->
    <profile>
      <id>without-tests</id>
      <build><plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId>
          <executions><execution><id>default-testResources</id><phase>none</phase></execution></executions></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
          <configuration><compilerArgs><arg>-proc:none</arg><arg>-Xlint:none</arg></compilerArgs></configuration>
          <executions><execution><id>default-testCompile</id><phase>none</phase></execution></executions></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
          <executions><execution><id>default-test</id><phase>none</phase></execution></executions></plugin>
      </plugins></build>
    </profile>
    <!-- Adds the system tests, in their short forms. -->
    <profile>
      <id>all</id>
      <properties><lazuli.test.tags>!long</lazuli.test.tags></properties>
    </profile>
    <!-- Runs every test, and the long forms. Classes take turns, since some measure. -->
    <profile>
      <id>long</id>
      <activation><property><name>lazuli.fault.long</name></property></activation>
      <properties>
        <lazuli.test.tags/>
        <lazuli.test.class-mode>same_thread</lazuli.test.class-mode>
      </properties>
      <build><pluginManagement><plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
          <configuration><systemPropertyVariables><lazuli.fault.long>true</lazuli.fault.long></systemPropertyVariables></configuration></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
          <configuration><systemPropertyVariables><lazuli.fault.long>true</lazuli.fault.long></systemPropertyVariables></configuration></plugin>
      </plugins></pluginManagement></build>
    </profile>
    <!-- The tests that -Dtest or -Dit.test names run, whatever their tags. A profile has only one condition, so there are two. -->
    <profile>
      <id>named-tests</id>
      <activation><property><name>test</name></property></activation>
      <build><pluginManagement><plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
          <configuration><groups>any() | none()</groups></configuration></plugin>
      </plugins></pluginManagement></build>
    </profile>
    <profile>
      <id>named-integration-tests</id>
      <activation><property><name>it.test</name></property></activation>
      <build><pluginManagement><plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
          <configuration><groups>any() | none()</groups></configuration></plugin>
      </plugins></pluginManagement></build>
    </profile>
  </profiles>
</project>
