package io.rpcnet.snapshot;

import java.nio.file.Path;
import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for saving the member list to a file, bound to {@code
 * rpcnet.cluster.snapshot}.
 *
 * @param path File that the member list is atomically saved to. At the next startup, its
 * members are additional seeds. By default, no list is saved.
 * @param interval Interval at which the member list is saved.
 * @param restore File whose members are additional seeds at startup, such as a backup or
 * a saved response of 'GET /actuator/rpcnet/snapshot'.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.cluster.snapshot")
public record SnapshotProperties(@Nullable Path path, @DefaultValue("30s") Duration interval, @Nullable Path restore) {

}
