<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.starling</groupId>
    <artifactId>starling</artifactId>
    <version>0.9.0-SNAPSHOT</version>
  </parent>
  <artifactId>starling-cluster</artifactId>
  <name>Starling cluster</name>
  <description>The host in real time: Akka Cluster Sharding and Aeron.</description>

  <properties>
    <test.jvm.flags>${short.lived.jvm.flags}</test.jvm.flags>
    <!-- These tests mostly wait for gossip rounds and paced learners. -->
    <test.processes>3</test.processes>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.starling</groupId>
      <artifactId>starling-serialization</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.starling</groupId>
      <artifactId>starling-group</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.starling</groupId>
      <artifactId>starling-sites</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-cluster-sharding-typed_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-slf4j_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-driver</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jmdns</groupId>
      <artifactId>jmdns</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-actor-testkit-typed_${scala.binary}</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <excludedGroups>allocation | rsa</excludedGroups>
            </configuration>
          </execution>
          <execution>
            <!-- Generates many RSA keys, which takes seconds each without the C2 compiler's intrinsics. -->
            <id>rsa</id>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>rsa &amp; (${test.tags})</groups>
              <forkCount>2</forkCount>
              <argLine>${starling.jvm.flags} ${unverified.jvm.flags} -XX:+UseSerialGC</argLine>
            </configuration>
          </execution>
          <execution>
            <!-- Counts what is allocated: the quick compiler leaves objects on the heap that the other takes off it. -->
            <id>allocation</id>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>allocation &amp; (${test.tags})</groups>
              <forkCount>1</forkCount>
              <argLine>${starling.jvm.flags} -Xmx3g</argLine>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>system</id>
      <properties>
        <!-- The failure scenarios have timeouts to meet. -->
        <test.processes>2</test.processes>
      </properties>
    </profile>
  </profiles>
</project>
