# Builds an image of an RpcNet application: a sample or your own.
#
#   docker build -f deploy/image/Dockerfile --build-arg JAR=sample-worker/target/sample-worker-0.1.0-SNAPSHOT.jar -t sample-worker .
#
# RUNTIME is any image with Java 17 or later. If curl or openssl is missing, it is installed with apt-get.
ARG RUNTIME=eclipse-temurin:17-jre

FROM ${RUNTIME} AS layers
ARG JAR
WORKDIR /build
COPY ${JAR} application.jar
# Files that rarely change go into separate layers
RUN java -Djarmode=tools -jar application.jar extract --layers --destination extracted

FROM ${RUNTIME}
RUN { command -v curl && command -v openssl; } >/dev/null || { apt-get update \
    && apt-get install -y --no-install-recommends curl openssl && rm -rf /var/lib/apt/lists/*; }
COPY deploy/bin/ deploy/image/rpcnet /usr/local/bin/
WORKDIR /application
COPY --from=layers /build/extracted/dependencies/ ./
COPY --from=layers /build/extracted/spring-boot-loader/ ./
COPY --from=layers /build/extracted/snapshot-dependencies/ ./
COPY --from=layers /build/extracted/application/ ./
COPY deploy/image/jvm.options ./
COPY deploy/image/clusters.properties .rpcnet/
# A training run up to the context refresh creates a CDS archive. It shortens class loading.
# Set TRAINING to arguments that let your application start without its production dependencies.
ARG TRAINING="--spring.profiles.active=dev --rpcnet.dev.directory=/tmp/dev"
RUN java -XX:ArchiveClassesAtExit=classes.jsa -Dspring.context.exit=onRefresh @jvm.options -jar application.jar ${TRAINING} \
    && rm -rf /tmp/dev
USER 10001:10001
EXPOSE 8080 7946 9090
# Kept by 'docker build', and by 'buildah build --format docker'
HEALTHCHECK --interval=10s --timeout=6s --start-period=60s CMD ["health-check", "--endpoint=health"]
# Exec form, so that the JVM receives SIGTERM and drains the node
ENTRYPOINT ["java", "-XX:SharedArchiveFile=classes.jsa", "@jvm.options", "-jar", "application.jar"]
