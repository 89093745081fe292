package io.rpcnet.internal.condition;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.context.annotation.Conditional;

/**
 * Matches if this application has an RPC listener: {@code rpcnet.server.enabled} is true,
 * or is not set and there is a bean with {@code @RpcService} or a contract in
 * {@code rpcnet.director.forward}. Never matches for the role {@code client}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD })
@Conditional(OnRpcServerCondition.class)
public @interface ConditionalOnRpcServer {

}
