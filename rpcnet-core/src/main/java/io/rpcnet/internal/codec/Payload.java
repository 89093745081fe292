package io.rpcnet.internal.codec;

import java.lang.reflect.Type;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.ObjectMapper;

/**
 * One use of a type in a method.
 *
 * @param route the route of the method, or {@code *} for the details of any error
 * @param type the type
 * @param subclass the class of an object that is written with the properties of the type,
 * or null
 * @param view the JSON view that the handler declares for it, or null
 * @param client whether this side calls the method
 * @param sent whether this side writes the value, rather than reads it
 * @param plain whether the type is known to contain only scalars, collections and records
 * without annotations, which RpcNet handles without Jackson
 * @param application the application's configuration
 * @param inspector returns the inspector of the format, which loads Jackson if the type
 * is plain
 */
public record Payload(String route, Type type, @Nullable Class<?> subclass, @Nullable Class<?> view, boolean client,
		boolean sent, boolean plain, ApplicationJackson application, Supplier<TypeInspector> inspector) {

	/** Return RpcNet's mapper, which loads Jackson if the type is plain. */
	public ObjectMapper mapper() {
		return this.inspector.get().mapper();
	}

}
