package io.rpcnet.lifecycle;

import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for startup warnings and errors, bound to
 * {@code rpcnet.warnings}. Each one ends with its id in brackets, followed by the class
 * or contract that it is about, if any.
 *
 * @param ignore Startup warnings and errors to ignore, each as 'id' or as 'id:name' for
 * one class or contract. In a name, '*' matches any text.
 * @param fail Whether the application fails to start if it has a startup warning that is
 * not ignored.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.warnings")
public record WarningProperties(@DefaultValue List<String> ignore, boolean fail) {

}
