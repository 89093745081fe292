package io.rpcnet.snapshot;

import java.nio.file.Path;
import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the file that stores the member list, read from
 * {@code rpcnet.cluster.snapshot}.
 *
 * @param path File to which the member list is written. It is read at startup, and its
 * members are used as further seeds.
 * @param interval How often the file is written.
 * @param restore Another such file, written by a node or taken from the endpoint. Its
 * members are used as further seeds at this start.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.cluster.snapshot")
public record SnapshotProperties(@Nullable Path path, @DefaultValue("30s") Duration interval, @Nullable Path restore) {

}
