<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
	xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd"
	child.project.url.inherit.append.path="false">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>org.springframework.boot</groupId>
		<artifactId>spring-boot-starter-parent</artifactId>
		<version>4.1.3</version>
		<relativePath/>
	</parent>
	<groupId>io.rpcnet</groupId>
	<artifactId>rpcnet-parent</artifactId>
	<version>0.1.0-SNAPSHOT</version>
	<packaging>pom</packaging>
	<name>RpcNet for Spring Boot</name>
	<description>RPC over RSocket and TLS, with gossip membership, for Spring Boot applications.</description>
	<url>${owner.url}</url>
	<licenses>
		<license>
			<name>Apache License, Version 2.0</name>
			<url>https://www.apache.org/licenses/LICENSE-2.0</url>
		</license>
	</licenses>
	<developers>
		<developer>
			<name>${owner.name}</name>
			<email>${owner.email}</email>
		</developer>
	</developers>
	<scm child.scm.connection.inherit.append.path="false" child.scm.url.inherit.append.path="false">
		<connection>scm:git:${owner.url}.git</connection>
		<url>${owner.url}</url>
	</scm>
	<modules>
		<module>rpcnet-api</module>
		<module>rpcnet-core</module>
		<module>rpcnet-spring-boot-autoconfigure</module>
		<module>rpcnet-cli</module>
		<module>rpcnet-spring-boot-starter</module>
		<module>rpcnet-spring-boot-test</module>
		<module>rpcnet-spring-boot-bom</module>
		<module>sample-greeter</module>
		<module>sample-worker</module>
		<module>sample-director</module>
		<module>tests/fixtures</module>
		<module>tests/autoconfigure</module>
		<module>tests/deploy</module>
		<module>tests/node</module>
		<module>tests/hostile</module>
		<module>src-docs</module>
		<module>tests/kotlin</module>
		<module>tests/cloud</module>
		<module>tests/feign</module>
		<module>tests/tracing</module>
		<module>tests/data</module>
	</modules>
	<properties>
		<!-- What only the owner knows, here and in rpcnet-spring-boot-bom: see RELEASING.md. -->
		<owner.url>https://example.com/rpcnet</owner.url>
		<owner.name>example.com</owner.name>
		<owner.email>rpcnet@example.com</owner.email>
		<java.version>17</java.version>
		<archunit.version>1.5.0</archunit.version>
		<asciidoctor.version>3.1.1</asciidoctor.version>
		<awssdk.version>2.59.7</awssdk.version>
		<blockhound.version>1.0.16.RELEASE</blockhound.version>
		<checkstyle.version>12.3.1</checkstyle.version>
		<concurrency-limits.version>0.5.4</concurrency-limits.version>
		<dubbo.version>3.3.7</dubbo.version>
		<error-prone.version>2.42.0</error-prone.version>
		<guava.version>33.7.2-jre</guava.version>
		<japicmp.version>0.27.0</japicmp.version>
		<jaxb-api.version>2.3.1</jaxb-api.version>
		<jazzer.version>0.30.0</jazzer.version>
		<json-schema-validator.version>3.0.9</json-schema-validator.version>
		<jsr305.version>3.0.2</jsr305.version>
		<maven-checkstyle-plugin.version>3.6.0</maven-checkstyle-plugin.version>
		<kubernetes-client.version>8.0.0</kubernetes-client.version>
		<mcp.version>1.1.5</mcp.version>
		<nohttp.version>0.0.11</nohttp.version>
		<nullaway.version>0.14.3</nullaway.version>
		<nullaway.mode/>
		<openapi-generator.version>7.27.0</openapi-generator.version>
		<proto-google-common-protos.version>2.64.1</proto-google-common-protos.version>
		<resilience4j.version>2.4.0</resilience4j.version>
		<scalecube-cluster.version>2.7.10</scalecube-cluster.version>
		<!-- Boot 4.1 needs 5.0. The boot-4.2 profile sets both versions for Boot 4.2. -->
		<spring-cloud-clients.version>5.0.4</spring-cloud-clients.version>
		<spring-cloud-commons.version>5.0.5</spring-cloud-commons.version>
		<spring-javaformat.version>0.0.47</spring-javaformat.version>
		<springdoc.version>3.2.1</springdoc.version>
		<vertx.version>5.2.3</vertx.version>
		<test.groups/>
		<test.excluded-groups>soak | fuzz | hostile | slow</test.excluded-groups>
		<it.groups/>
		<it.excluded-groups>prometheus | drills | compose | hosts | kubernetes | browser | released | slow</it.excluded-groups>
		<guide.write>false</guide.write>
		<!-- With -Dtest and -am, most modules have no matching test. -->
		<surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
		<!-- The output of tests is in target/surefire-reports and target/failsafe-reports. -->
		<maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
		<!-- Two lines for each test class. Modules with the fixtures turn them off, and ResultPrinter prints failures and totals. -->
		<test.print-classes>true</test.print-classes>
		<!-- Test jars are created even with -Dmaven.test.skip, because Maven still resolves them. -->
		<test-jar.skip>false</test-jar.skip>
		<config.dir>${maven.multiModuleProjectDirectory}/.mvn</config.dir>
		<!-- Netty 4.2 loads native code, which JDK 24 and later warn about unless allowed. JDK 17 knows the option, too.
		BlockHound adds methods to loaded classes, which JDK 13 and later forbid unless allowed. -->
		<test.jvm.options>--enable-native-access=ALL-UNNAMED -XX:+AllowRedefinitionToAddDeleteMethods</test.jvm.options>
		<!-- Tests are short: disable C2 (two fifths of their CPU time), G1, bytecode verification and slow key
		derivation. Loading classes must not cause full collections or evict compiled code, and BlockHound needs no second JVM
		to attach its agent. Reactor Netty would wait for two quiet seconds whenever a WebFlux application closes. -->
		<test.jvm.economy>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=512m -XX:ReservedCodeCacheSize=240m -Djdk.attach.allowAttachSelf=true ${test.jvm.verification} -Dkeystore.pkcs12.keyPbeIterationCount=1 -Dkeystore.pkcs12.certPbeIterationCount=1 -Dkeystore.pkcs12.macIterationCount=1 -Dreactor.netty.ioShutdownQuietPeriod=0</test.jvm.economy>
		<test.jvm.verification>-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</test.jvm.verification>
		<spring-boot.aot.jvmArguments>${test.jvm.economy}</spring-boot.aot.jvmArguments>
		<!-- One for two cores, unless a module sets more: modules run side by side, and each process needs CPU time to warm
		up. Each class runs alone in its process: leaks are told by class. -->
		<test.processes>0.5C</test.processes>
	</properties>
	<!--
	Why each dependency that Boot does not bring by itself is here:
	rpcnet-cli                 with the starter: the command, in the jar of every application, where no tool is installed; it has
	                           the page of the cluster, too
	rsocket-core               the protocol: frames, interactions, backpressure, keepalive
	context-propagation        MDC, security and observation context on the threads of handlers
	scalecube-cluster          SWIM membership, failure detection and gossip
	netty-handler              TLS and framing of both transports
	netty-resolver-dns         names of seeds that have just appeared, which the JVM has kept as unknown
	netty-transport-native-epoll  a third less CPU a call than NIO on Linux; NIO elsewhere
	jackson-dataformat-cbor (relocated, tests)  the default payload format
	micrometer-registry-prometheus  meters that can be scraped, with the starter
	micrometer-tracing (optional)  spans, when a user adds a tracer
	opentelemetry-api (optional)  traces that are passed on, when that tracer is OpenTelemetry's
	spring-security-oauth2-jose  tokens of callers, with the starter
	spring-security-oauth2-resource-server (optional)  its converters and authentications, when a user adds it
	spring-security-web (optional)  the application's authentication requirements for calls over HTTP
	spring-security-oauth2-client (optional)  tokens by client credentials, when a user adds it
	spring-webmvc, spring-webflux, jakarta.servlet-api (optional)  calls over HTTP, and the HTTP status of failed calls, in web applications
	spring-web (optional)      Spring's exceptions with an HTTP status, MultipartFile and the annotations of request parameters
	spring-data-commons (optional)  pages and sort orders as payloads, when a user adds it
	spring-orm, jakarta.persistence-api (optional)  an open EntityManager around handlers, when a user adds JPA; its spring-tx shows their commits
	reactor-netty-core (optional)  closes the connections of stalled HTTP streams, on WebFlux
	spring-cloud-commons, -loadbalancer (optional)  members as services, when a user adds them
	protobuf-java (optional)   a payload format, when a user adds it
	protobuf-java-util (optional)  the JSON form of its messages, when a user adds it
	proto-google-common-protos (tests)  the standard details of gRPC's errors
	kotlinx-coroutines-reactor (optional)  suspend functions and Flow, when a user adds it
	jsr305 (compiling only)    what RSocket's null annotations are annotated with; javac 25 warns without it
	spring-boot-loader (compiling only)  the type by which Boot runs the command from an application's jar
	netty-tcnative (samples, tests)  BoringSSL, which users add for fast TLS
	rsocket-transport-netty (tests)  a client whose transport is not ours
	rsocket-test (tests)       what RSocket asks of every transport
	resilience4j (guide, tests)  the guide's circuit breaker, bulkhead and rate limit, and the stack frames of a retry
	secretsmanager, url-connection-client (guide)  certificates from AWS Secrets Manager
	netty-pkitesting (tests)   certificate authorities made for one test
	spring-boot-micrometer-tracing-opentelemetry, micrometer-tracing-bridge-otel, opentelemetry-sdk-testing (tests)
	                           real spans, as an application exports them
	spring-boot-micrometer-tracing-brave, micrometer-tracing-bridge-brave (tests)  baggage with the other tracer
	archunit (tests)           the layer rules
	blockhound (optional, tests)  an event loop that blocks fails its test, here and where users run it
	japicmp (tests, profile released)  compares the documented API with the released one
	jaxb-api (tests, compiling only)  the annotations on japicmp's classes; javac warns without them
	jazzer (tests, profile fuzz)  makes inputs by the code that they reach
	json-schema-validator (tests)  the catalogue's schemas fit what the mapper writes, by another's reading
	dubbo-spring-boot-starter (tests, profile interop)  the guide's bean that serves both Dubbo and RpcNet
	mcp-core (tests, profile interop)  Dubbo 3.3.7 fails to start without it, but does not declare it
	openapi-generator-cli (tests, profile interop)  validates the OpenAPI document, and generates clients from it
	springdoc-openapi-starter-webmvc-ui (tests, profile interop)  the guide's Swagger UI
	jackson-databind, jackson-datatype-jsr310 of Jackson 2 (tests, profile interop)  what the generated Java client needs
	spring-boot-starter-data-jpa (tests)  an application with entities, whose services must behave like its controllers
	spring-cloud-starter-openfeign, -netflix-eureka-client (tests)  the clients that applications migrate from
	mybatis-plus-extension, pagehelper (tests)  their page classes, which must cause few warnings
	spring-hateoas (tests)  the hypermedia results of Feign clients
	spring-boot-devtools (tests)  the class loader of a restart
	spring-boot-jetty (tests)  calls over HTTP on a second servlet container
	spring-security-config (tests)  @PreAuthorize on services
	spring-messaging (tests)   listeners of messages, which are no methods for callers
	spring-jdbc, spring-tx, h2 (tests)  a real transaction, which a cancelled call must not damage
	HikariCP (tests, benchmarks)  a real connection pool, which the drills and the overload benchmark exhaust
	r2dbc-pool, r2dbc-h2 (benchmarks)  the same for reactive handlers and coroutines
	concurrency-limits-core (benchmarks)  Netflix's adaptive limit, to compare ours with
	jakarta.transaction-api (tests)  its @Transactional, which contradicts @RpcNonBlocking
	kubernetes-client-api (tests)  Kubernetes' types, which manifests must fit
	awaitility (tests)         waiting for conditions, never for time
	opensearch, transport-netty4-client (tests, profile logs)  a server that takes the log lines of nodes
	jackson-module-kotlin (tests)  data classes as payloads, in Kotlin
	junit-platform-launcher (tests)  prints failures and totals, without two lines for each class
	junit-platform-testkit (tests)  a test run inside a test, which must fail for a leak
	-->
	<dependencyManagement>
		<dependencies>
			<dependency>
				<groupId>io.rpcnet</groupId>
				<artifactId>rpcnet-api</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.rpcnet</groupId>
				<artifactId>rpcnet-core</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.rpcnet</groupId>
				<artifactId>rpcnet-core</artifactId>
				<version>${project.version}</version>
				<type>test-jar</type>
			</dependency>
			<dependency>
				<groupId>io.rpcnet</groupId>
				<artifactId>rpcnet-spring-boot-autoconfigure</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.rpcnet</groupId>
				<artifactId>rpcnet-cli</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.rpcnet</groupId>
				<artifactId>rpcnet-cli</artifactId>
				<version>${project.version}</version>
				<type>test-jar</type>
			</dependency>
			<dependency>
				<groupId>io.rpcnet</groupId>
				<artifactId>rpcnet-spring-boot-starter</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.rpcnet</groupId>
				<artifactId>rpcnet-spring-boot-test</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.rpcnet</groupId>
				<artifactId>rpcnet-test-fixtures</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>com.netflix.concurrency-limits</groupId>
				<artifactId>concurrency-limits-core</artifactId>
				<version>${concurrency-limits.version}</version>
			</dependency>
			<dependency>
				<groupId>io.scalecube</groupId>
				<artifactId>scalecube-cluster</artifactId>
				<version>${scalecube-cluster.version}</version>
			</dependency>
			<dependency>
				<groupId>org.springframework.cloud</groupId>
				<artifactId>spring-cloud-commons</artifactId>
				<version>${spring-cloud-commons.version}</version>
			</dependency>
			<dependency>
				<groupId>org.springframework.cloud</groupId>
				<artifactId>spring-cloud-loadbalancer</artifactId>
				<version>${spring-cloud-commons.version}</version>
			</dependency>
			<dependency>
				<groupId>io.fabric8</groupId>
				<artifactId>kubernetes-client-api</artifactId>
				<version>${kubernetes-client.version}</version>
			</dependency>
			<dependency>
				<groupId>com.google.api.grpc</groupId>
				<artifactId>proto-google-common-protos</artifactId>
				<version>${proto-google-common-protos.version}</version>
			</dependency>
			<dependency>
				<groupId>com.google.code.findbugs</groupId>
				<artifactId>jsr305</artifactId>
				<version>${jsr305.version}</version>
			</dependency>
			<dependency>
				<groupId>com.networknt</groupId>
				<artifactId>json-schema-validator</artifactId>
				<version>${json-schema-validator.version}</version>
				<exclusions>
					<exclusion>
						<groupId>tools.jackson.dataformat</groupId>
						<artifactId>jackson-dataformat-yaml</artifactId>
					</exclusion>
				</exclusions>
			</dependency>
			<dependency>
				<groupId>com.github.siom79.japicmp</groupId>
				<artifactId>japicmp</artifactId>
				<version>${japicmp.version}</version>
			</dependency>
			<dependency>
				<groupId>com.tngtech.archunit</groupId>
				<artifactId>archunit</artifactId>
				<version>${archunit.version}</version>
			</dependency>
			<dependency>
				<groupId>io.projectreactor.tools</groupId>
				<artifactId>blockhound</artifactId>
				<version>${blockhound.version}</version>
			</dependency>
			<!-- For tests that only want the samples to be built before them. -->
			<dependency>
				<groupId>io.rpcnet</groupId>
				<artifactId>sample-director</artifactId>
				<version>${project.version}</version>
				<type>pom</type>
				<exclusions>
					<exclusion>
						<groupId>*</groupId>
						<artifactId>*</artifactId>
					</exclusion>
				</exclusions>
			</dependency>
			<dependency>
				<groupId>io.rpcnet</groupId>
				<artifactId>sample-worker</artifactId>
				<version>${project.version}</version>
				<type>pom</type>
				<exclusions>
					<exclusion>
						<groupId>*</groupId>
						<artifactId>*</artifactId>
					</exclusion>
				</exclusions>
			</dependency>
		</dependencies>
	</dependencyManagement>
	<build>
		<pluginManagement>
			<plugins>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-failsafe-plugin</artifactId>
					<configuration>
						<argLine>${test.jvm.options} ${test.jvm.economy}</argLine>
						<groups>${it.groups}</groups>
						<excludedGroups>${it.excluded-groups}</excludedGroups>
					</configuration>
				</plugin>
			</plugins>
		</pluginManagement>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-compiler-plugin</artifactId>
				<configuration>
					<annotationProcessorPathsUseDepMgmt>true</annotationProcessorPathsUseDepMgmt>
					<annotationProcessorPaths>
						<path>
							<groupId>org.springframework.boot</groupId>
							<artifactId>spring-boot-autoconfigure-processor</artifactId>
						</path>
						<path>
							<groupId>org.springframework.boot</groupId>
							<artifactId>spring-boot-configuration-processor</artifactId>
						</path>
					</annotationProcessorPaths>
				</configuration>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-surefire-plugin</artifactId>
				<configuration>
					<argLine>${test.jvm.options} ${test.jvm.economy}</argLine>
					<groups>${test.groups}</groups>
					<excludedGroups>${test.excluded-groups}</excludedGroups>
					<printSummary>${test.print-classes}</printSummary>
					<systemPropertyVariables>
						<test.print-classes>${test.print-classes}</test.print-classes>
					</systemPropertyVariables>
				</configuration>
			</plugin>
		</plugins>
	</build>
	<profiles>
		<profile>
			<!-- On unless -Dquick is given, as the demo does: it builds the samples and nothing else. -->
			<id>checks</id>
			<activation>
				<property>
					<name>!quick</name>
				</property>
			</activation>
			<modules>
				<module>code-style</module>
			</modules>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-enforcer-plugin</artifactId>
						<executions>
							<execution>
								<id>build-environment</id>
								<goals>
									<goal>enforce</goal>
								</goals>
								<configuration>
									<rules>
										<requireJavaVersion>
											<version>[17,)</version>
										</requireJavaVersion>
										<requireMavenVersion>
											<version>[3.8.7,)</version>
										</requireMavenVersion>
										<bannedDependencies>
											<excludes>
												<exclude>junit:junit</exclude>
												<!-- Boot would make an application's own HTTP client use it. -->
												<exclude>io.projectreactor.netty:reactor-netty-http:*:*:compile</exclude>
												<exclude>io.projectreactor.netty:reactor-netty-http:*:*:runtime</exclude>
											</excludes>
										</bannedDependencies>
									</rules>
								</configuration>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>io.spring.javaformat</groupId>
						<artifactId>spring-javaformat-maven-plugin</artifactId>
						<version>${spring-javaformat.version}</version>
						<executions>
							<execution>
								<phase>validate</phase>
								<goals>
									<goal>validate</goal>
								</goals>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-compiler-plugin</artifactId>
						<configuration>
							<showWarnings>true</showWarnings>
							<compilerArgs>
								<arg>-Xlint:all,-processing,-serial</arg>
								<arg>-Werror</arg>
								<arg>-XDcompilePolicy=simple</arg>
								<arg>--should-stop=ifError=FLOW</arg>
								<arg>-Xplugin:ErrorProne -XepDisableAllWarnings -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/jackson-cbor/.* -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true ${nullaway.mode}</arg>
							</compilerArgs>
							<annotationProcessorPaths combine.children="append">
								<path>
									<groupId>com.google.errorprone</groupId>
									<artifactId>error_prone_core</artifactId>
									<version>${error-prone.version}</version>
								</path>
								<path>
									<groupId>com.uber.nullaway</groupId>
									<artifactId>nullaway</artifactId>
									<version>${nullaway.version}</version>
								</path>
							</annotationProcessorPaths>
						</configuration>
						<executions>
							<execution>
								<!-- NullAway checks only the main sources, so tests compile without Error Prone. -->
								<id>default-testCompile</id>
								<configuration>
									<proc>none</proc>
									<compilerArgs combine.self="override">
										<arg>-Xlint:all,-processing,-serial</arg>
										<arg>-Werror</arg>
									</compilerArgs>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
		<profile>
			<!-- The default run, plus the slow tests, and compiling the benchmarks. -->
			<id>whole</id>
			<modules>
				<module>benchmarks</module>
			</modules>
			<properties>
				<test.excluded-groups>soak | fuzz | hostile</test.excluded-groups>
				<it.excluded-groups>prometheus | drills | compose | hosts | kubernetes | browser | released</it.excluded-groups>
			</properties>
		</profile>
		<profile>
			<!-- Long runs under load, in place of the other tests. -->
			<id>soak</id>
			<properties>
				<test.groups>soak</test.groups>
				<test.excluded-groups/>
				<test.jvm.economy/>
				<test.processes>1</test.processes>
				<skipITs>true</skipITs>
				<!-- Only this allocator tells which of its memory is in use. -->
				<test.jvm.options>--enable-native-access=ALL-UNNAMED -XX:+AllowRedefinitionToAddDeleteMethods -Dio.netty.allocator.type=pooled</test.jvm.options>
			</properties>
		</profile>
		<profile>
			<!-- Inputs that Jazzer makes, in place of the other tests. -->
			<id>fuzz</id>
			<properties>
				<test.groups>fuzz</test.groups>
				<test.excluded-groups/>
				<test.jvm.economy/>
				<test.processes>1</test.processes>
				<skipITs>true</skipITs>
			</properties>
		</profile>
		<profile>
			<!-- Attacks with all that a machine can send, in place of the other tests. -->
			<id>hostile</id>
			<properties>
				<test.groups>hostile</test.groups>
				<test.excluded-groups/>
				<test.jvm.economy/>
				<test.processes>1</test.processes>
				<skipITs>true</skipITs>
			</properties>
		</profile>
		<profile>
			<!-- A real Prometheus that scrapes the samples, in place of the other tests. -->
			<id>prometheus</id>
			<properties>
				<test.groups>prometheus</test.groups>
				<it.groups>prometheus</it.groups>
				<it.excluded-groups/>
			</properties>
		</profile>
		<profile>
			<!-- Incidents in a cluster of processes, which 'rpcnet why' must explain, in place of the other tests. -->
			<id>drills</id>
			<properties>
				<test.groups>drills</test.groups>
				<it.groups>drills</it.groups>
				<it.excluded-groups/>
				<test.processes>1</test.processes>
			</properties>
		</profile>
		<profile>
			<!-- The services of deploy/compose as processes, with HAProxy, in place of the other tests. -->
			<id>compose</id>
			<properties>
				<test.groups>compose</test.groups>
				<it.groups>compose</it.groups>
				<it.excluded-groups/>
			</properties>
		</profile>
		<profile>
			<!-- The samples on hosts of their own, and a network that breaks, in place of the other tests. -->
			<id>hosts</id>
			<properties>
				<test.groups>hosts</test.groups>
				<it.groups>hosts</it.groups>
				<it.excluded-groups/>
			</properties>
		</profile>
		<profile>
			<!-- The manifests and runbooks on a real Kubernetes cluster, in place of the other tests. -->
			<id>kubernetes</id>
			<properties>
				<test.groups>kubernetes</test.groups>
				<it.groups>kubernetes</it.groups>
				<it.excluded-groups/>
			</properties>
		</profile>
		<profile>
			<!-- The page of the cluster in Chromium, in place of the other tests. -->
			<id>browser</id>
			<properties>
				<test.groups>browser</test.groups>
				<it.groups>browser</it.groups>
				<it.excluded-groups/>
			</properties>
		</profile>
		<profile>
			<!-- Compatibility with the API, the programs and the nodes of the released commit, in place of the other tests. -->
			<id>released</id>
			<properties>
				<test.groups>released</test.groups>
				<it.groups>released</it.groups>
				<it.excluded-groups/>
			</properties>
		</profile>
		<profile>
			<!-- Only for the tests/boot-4.2 script, which first compiles the main classes and then changes the parent POM. -->
			<id>boot-4.2</id>
			<properties>
				<spring-cloud-clients.version>5.1.1</spring-cloud-clients.version>
				<spring-cloud-commons.version>5.1.1</spring-cloud-commons.version>
				<maven.main.skip>true</maven.main.skip>
				<test.excluded-groups>soak | fuzz | hostile | (slow &amp; !aot)</test.excluded-groups>
				<it.excluded-groups>prometheus | drills | compose | hosts | kubernetes | browser | released | (slow &amp; !aot)</it.excluded-groups>
				<!-- Verify bytecode, because it runs with other libraries than it was compiled against. -->
				<test.jvm.verification/>
			</properties>
		</profile>
		<profile>
			<!-- rsyslog, and an OpenSearch node that takes its lines, in place of the other tests. -->
			<id>logs</id>
			<modules>
				<module>tests/logs</module>
			</modules>
			<properties>
				<test.groups>logs</test.groups>
				<skipITs>true</skipITs>
			</properties>
		</profile>
		<profile>
			<!-- Clients and servers of others that are large or need more than a JDK. The guide has a part in this profile, too. -->
			<id>interop</id>
			<modules>
				<module>tests/dubbo</module>
				<module>tests/grpc</module>
				<module>tests/openapi</module>
				<module>tests/protobuf</module>
			</modules>
		</profile>
		<profile>
			<!-- Fills target/repository with what Maven Central demands. -->
			<id>release</id>
			<properties>
				<altDeploymentRepository>target::file://${maven.multiModuleProjectDirectory}/target/repository</altDeploymentRepository>
				<!-- Modules that are not published say so themselves. -->
				<maven.deploy.skip>false</maven.deploy.skip>
				<maven.source.skip>${maven.deploy.skip}</maven.source.skip>
				<maven.javadoc.skip>${maven.deploy.skip}</maven.javadoc.skip>
				<gpg.skip>${maven.deploy.skip}</gpg.skip>
				<test-jar.skip>true</test-jar.skip>
			</properties>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-enforcer-plugin</artifactId>
						<executions>
							<execution>
								<id>owner</id>
								<inherited>false</inherited>
								<goals>
									<goal>enforce</goal>
								</goals>
								<configuration>
									<rules>
										<evaluateBeanshell>
											<condition>"${project.version}".endsWith("-SNAPSHOT") || !"${owner.url} ${owner.name} ${owner.email}".contains("example.com")</condition>
											<message>Version ${project.version} cannot be released while example.com stands for its owner: set the properties owner.url, owner.name and owner.email in pom.xml.</message>
										</evaluateBeanshell>
									</rules>
								</configuration>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-source-plugin</artifactId>
						<executions>
							<execution>
								<id>sources</id>
								<goals>
									<goal>jar-no-fork</goal>
								</goals>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-javadoc-plugin</artifactId>
						<executions>
							<execution>
								<id>javadoc</id>
								<goals>
									<goal>jar</goal>
								</goals>
								<configuration>
									<doclint>all,-missing</doclint>
									<excludePackageNames>io.rpcnet.internal.*</excludePackageNames>
									<notimestamp>true</notimestamp>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
		<profile>
			<!-- With -Dgpg.keyname=…, files are signed. -->
			<id>signature</id>
			<activation>
				<property>
					<name>gpg.keyname</name>
				</property>
			</activation>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-gpg-plugin</artifactId>
						<version>3.2.8</version>
						<executions>
							<execution>
								<id>signature</id>
								<goals>
									<goal>sign</goal>
								</goals>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
		<profile>
			<!-- Copies code, settings and tables into the pages of the guide, in place of the tests. -->
			<id>guide</id>
			<properties>
				<test>GuideTests</test>
				<guide.write>true</guide.write>
			</properties>
		</profile>
		<profile>
			<!-- What a call costs: benchmarks/README.md. Apart, because it needs what nothing else does. -->
			<id>benchmarks</id>
			<modules>
				<module>benchmarks</module>
				<module>benchmarks/class-paths</module>
			</modules>
		</profile>
		<profile>
			<!-- Full JSpecify checking needs a javac that reads type-use annotations from class files. -->
			<id>jspecify</id>
			<activation>
				<jdk>[22,)</jdk>
			</activation>
			<properties>
				<error-prone.version>2.52.0</error-prone.version>
				<nullaway.mode>-XepOpt:NullAway:JSpecifyMode=true</nullaway.mode>
			</properties>
		</profile>
	</profiles>
</project>
