package io.rpcnet.internal.log;

import java.util.AbstractMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ThreadLocalAccessor;
import io.micrometer.context.integration.Slf4jThreadLocalAccessor;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

import io.rpcnet.InternalRpcContext;

/**
 * Propagates the MDC through the Reactor context, under the key of
 * {@link Slf4jThreadLocalAccessor}, and to the threads that work for a handler.
 * <p>
 * Micrometer's own accessor replaces the whole MDC, and clears it where the Reactor
 * context has no such key. Accessors are global to the JVM, so HTTP requests would lose
 * their trace ids. This accessor removes only what it added, and captures the whole MDC
 * only inside calls.
 */
public final class MdcAccessor implements ThreadLocalAccessor<Map<String, String>> {

	private final ThreadLocal<@Nullable Added> added = new ThreadLocal<>();

	private MdcAccessor() {
	}

	/**
	 * Register the accessor, unless the application has one for the same key.
	 * @param registry the registry
	 */
	public static void register(ContextRegistry registry) {
		boolean known = registry.getThreadLocalAccessors()
			.stream()
			.anyMatch((accessor) -> Slf4jThreadLocalAccessor.KEY.equals(accessor.key()));
		if (!known) {
			registry.registerThreadLocalAccessor(new MdcAccessor());
		}
	}

	/**
	 * Copy the whole MDC of this thread, as a value that only adds missing keys to the
	 * MDC of other threads.
	 * @return the copy, which may be empty
	 */
	public static Map<String, String> capture() {
		return new Captured(wholeMdc(), null);
	}

	private static Map<String, String> wholeMdc() {
		Map<String, String> whole = MDC.getCopyOfContextMap();
		return (whole != null) ? whole : Map.of();
	}

	@Override
	public Object key() {
		return Slf4jThreadLocalAccessor.KEY;
	}

	@Override
	public @Nullable Map<String, String> getValue() {
		Added current = this.added.get();
		if (InternalRpcContext.hasMdc() || (current != null && current.captured())) {
			return new Captured(wholeMdc(), current);
		}
		return (current != null) ? current.entries() : null;
	}

	@Override
	public void setValue(Map<String, String> value) {
		setValue();
		boolean captured = value instanceof Captured;
		// Not the captured map itself: it refers to the previous one, so that a chain of
		// tasks would keep all of them
		Map<String, String> entries = captured ? ((Captured) value).entries : value;
		Map<String, @Nullable String> replaced = new HashMap<>();
		entries.forEach((key, text) -> {
			String before = MDC.get(key);
			// Another accessor may just have set a newer value than the captured one
			if (before == null || !captured) {
				replaced.put(key, before);
				MDC.put(key, text);
			}
		});
		this.added.set(new Added(entries, replaced, captured));
	}

	@Override
	public void setValue() {
		Added current = this.added.get();
		if (current != null) {
			this.added.remove();
			current.remove();
		}
	}

	@Override
	public void restore(Map<String, String> previous) {
		if (previous instanceof Captured captured) {
			MDC.setContextMap(captured.entries);
			this.added.set(captured.added);
		}
		else {
			setValue(previous);
		}
	}

	/**
	 * The entries that this accessor added to the MDC of a thread.
	 *
	 * @param entries the entries to add
	 * @param replaced the added keys, each with its previous value
	 * @param captured whether the entries come from a thread that worked for a call
	 */
	private record Added(Map<String, String> entries, Map<String, @Nullable String> replaced, boolean captured) {

		void remove() {
			this.replaced.forEach((key, before) -> {
				if (!Objects.equals(MDC.get(key), this.entries.get(key))) {
					return;
				}
				if (before != null) {
					MDC.put(key, before);
				}
				else {
					MDC.remove(key);
				}
			});
		}

	}

	/**
	 * A copy of the whole MDC of a thread that works for a call.
	 */
	private static final class Captured extends AbstractMap<String, String> {

		private final Map<String, String> entries;

		private final @Nullable Added added;

		Captured(Map<String, String> entries, @Nullable Added added) {
			this.entries = entries;
			this.added = added;
		}

		@Override
		public Set<Entry<String, String>> entrySet() {
			return this.entries.entrySet();
		}

	}

}
