<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
	xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>io.rpcnet</groupId>
		<artifactId>rpcnet-parent</artifactId>
		<version>0.1.0-SNAPSHOT</version>
	</parent>
	<artifactId>rpcnet-cli</artifactId>
	<name>RpcNet Command</name>
	<description>The command rpcnet, which shows a cluster and calls it.</description>
	<properties>
		<test.print-classes>false</test.print-classes>
	</properties>
	<dependencies>
		<!-- Every application has these libraries. The file 'rpcnet' bundles them. -->
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot</artifactId>
		</dependency>
		<dependency>
			<groupId>tools.jackson.core</groupId>
			<artifactId>jackson-core</artifactId>
		</dependency>
		<dependency>
			<groupId>org.yaml</groupId>
			<artifactId>snakeyaml</artifactId>
		</dependency>
		<!-- Annotations for the compiler. -->
		<dependency>
			<groupId>org.jspecify</groupId>
			<artifactId>jspecify</artifactId>
			<scope>provided</scope>
		</dependency>
		<!-- In the jar of every application, which can run the command by -Djarmode=rpcnet. -->
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-loader</artifactId>
			<scope>provided</scope>
		</dependency>
		<dependency>
			<groupId>io.rpcnet</groupId>
			<artifactId>rpcnet-test-fixtures</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>com.tngtech.archunit</groupId>
			<artifactId>archunit</artifactId>
			<scope>test</scope>
		</dependency>
	</dependencies>
	<build>
		<resources>
			<resource>
				<directory>src/main/resources</directory>
			</resource>
			<!-- The page of the cluster links to the runbooks, also where nobody reaches the guide. -->
			<resource>
				<directory>../src-docs/src/docs/asciidoc</directory>
				<includes>
					<include>runbooks.adoc</include>
				</includes>
				<targetPath>io/rpcnet/internal/cli/page</targetPath>
			</resource>
		</resources>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-compiler-plugin</artifactId>
				<configuration>
					<compilerArgs combine.children="append">
						<!-- As the JDK does for itself: else each run makes classes that join strings. -->
						<arg>-XDstringConcat=inline</arg>
					</compilerArgs>
				</configuration>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-jar-plugin</artifactId>
				<executions>
					<execution>
						<id>test-fixtures</id>
						<goals>
							<goal>test-jar</goal>
						</goals>
						<configuration>
							<skip>${test-jar.skip}</skip>
							<includes>
								<include>**/CommandRun.class</include>
							</includes>
						</configuration>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<!-- Java reads a jar from its end, so a shell script can stand before it. -->
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-antrun-plugin</artifactId>
				<executions>
					<execution>
						<id>one-file</id>
						<phase>package</phase>
						<goals>
							<goal>run</goal>
						</goals>
						<configuration>
							<target>
								<property name="bundle" value="${project.build.directory}/bundle.zip"/>
								<property name="boot" value="${org.springframework.boot:spring-boot:jar}"/>
								<property name="core" value="${org.springframework:spring-core:jar}"/>
								<property name="jackson" value="${tools.jackson.core:jackson-core:jar}"/>
								<patternset id="notices" includes="META-INF/*LICENSE* META-INF/NOTICE* META-INF/*.txt"/>
								<delete file="${bundle}" quiet="true"/>
								<jar destfile="${bundle}" filesonly="true">
									<fileset dir="${project.build.outputDirectory}" includes="io/**"/>
									<zipfileset src="${boot}" includes="org/**"/>
									<zipfileset src="${core}" includes="org/**"/>
									<zipfileset src="${jackson}" includes="tools/**"/>
									<zipfileset src="${org.yaml:snakeyaml:jar}" includes="org/**"/>
									<zipfileset src="${boot}" prefix="licenses/spring-boot"><patternset refid="notices"/></zipfileset>
									<zipfileset src="${core}" prefix="licenses/spring-core"><patternset refid="notices"/></zipfileset>
									<zipfileset src="${jackson}" prefix="licenses/jackson-core"><patternset refid="notices"/></zipfileset>
									<!-- SnakeYAML has the same license as RpcNet, but no copy of it in its jar. -->
									<zipfileset file="../LICENSE" prefix="licenses/snakeyaml"/>
									<metainf file="../LICENSE"/>
									<manifest>
										<attribute name="Main-Class" value="io.rpcnet.cli.RpcNetCommand"/>
										<attribute name="Implementation-Version" value="${project.version}"/>
									</manifest>
								</jar>
								<concat destfile="${project.build.directory}/rpcnet" binary="true" force="true">
									<fileset file="src/main/shell/rpcnet"/>
									<fileset file="${bundle}"/>
								</concat>
								<chmod file="${project.build.directory}/rpcnet" perm="755"/>
							</target>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>
</project>
