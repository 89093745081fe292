/**
 * A service as it is on gRPC, and as it is after it has moved.
 * <p>
 * The starters of {@code net.devh} and LogNet map to RpcNet as follows:
 * <ul>
 * <li>{@code @GrpcService} and LogNet's {@code @GRpcService} become
 * {@code @RpcService}.</li>
 * <li>{@code @GrpcClient} becomes {@code @RpcClient}.</li>
 * <li>{@code @GrpcGlobalServerInterceptor} and {@code @GrpcGlobalClientInterceptor}
 * become {@code RpcServerInterceptor} and {@code RpcClientInterceptor} beans.</li>
 * <li>{@code @GrpcAdvice} becomes an {@code RpcExceptionMapper} bean.</li>
 * <li>{@code grpc.server.port} becomes {@code rpcnet.server.port}.</li>
 * <li>{@code grpc.server.security.*} becomes {@code rpcnet.server.ssl.bundle}.</li>
 * <li>{@code grpc.client.*.address} becomes service discovery or fixed addresses.</li>
 * <li>{@code withDeadlineAfter} becomes {@code rpcnet.client.timeout}.</li>
 * </ul>
 */
@NullMarked
package io.rpcnet.docs.grpc;

import org.jspecify.annotations.NullMarked;
