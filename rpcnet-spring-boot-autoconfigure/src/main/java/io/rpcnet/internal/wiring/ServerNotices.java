package io.rpcnet.internal.wiring;

import io.rpcnet.internal.connection.control.DrainNotices;
import io.rpcnet.internal.connection.control.ReadinessNotices;

/**
 * What a server announces to its connected callers.
 *
 * @param drain that it drains or resumes
 * @param readiness whether its application is ready
 */
public record ServerNotices(DrainNotices drain, ReadinessNotices readiness) {

}
