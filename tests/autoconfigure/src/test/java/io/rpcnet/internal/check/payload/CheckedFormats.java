package io.rpcnet.internal.check.payload;

import java.lang.reflect.Type;
import java.util.List;
import java.util.stream.Stream;

import org.springframework.context.support.GenericApplicationContext;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.Finding.Severity;
import io.rpcnet.internal.codec.ApplicationJackson;
import io.rpcnet.internal.codec.ApplicationJacksonFactory;
import io.rpcnet.internal.codec.MethodCodecs;
import io.rpcnet.internal.codec.Payload;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.codec.TypeInspector;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.JsonViews;
import io.rpcnet.internal.contract.ListedErrors;

/**
 * The formats of an application with some beans, which report to {@link PayloadChecks}.
 */
final class CheckedFormats {

	private static final ObjectMapper mapper = PayloadCodecs.jsonMapper();

	private final GenericApplicationContext context = new GenericApplicationContext();

	private final PayloadChecks checks;

	private final List<PayloadCodec> formats;

	CheckedFormats(Object... beans) {
		this.context.refresh();
		Stream.of(beans).forEach(this::register);
		this.checks = new PayloadChecks(this.context.getBeanFactory(), (late) -> {
		});
		register(this.checks);
		this.formats = PayloadCodecs.with(List.of(), ApplicationJacksonFactory.create(this.context));
	}

	private void register(Object bean) {
		this.context.getBeanFactory().registerSingleton(bean.getClass().getName(), bean);
	}

	/** Return the findings of a client that sends and receives the types. */
	static List<Finding> findings(Type... types) {
		CheckedFormats application = new CheckedFormats();
		for (Type type : types) {
			Stream.of(true, false)
				.forEach((sent) -> application.checks.declared(new Payload("Shop.echo", type, null, null, true, sent,
						false, ApplicationJackson.none(), () -> new TypeInspector(mapper))));
		}
		return application.start();
	}

	/** Return one line for each finding, which begins with its severity. */
	static String text(List<Finding> findings) {
		return String.join("\n", findings.stream().map((each) -> each.severity() + " " + each.message()).toList());
	}

	static boolean hasError(List<Finding> findings) {
		return findings.stream().anyMatch((finding) -> finding.severity() == Severity.ERROR);
	}

	/** Prepare a method on one side. */
	MethodCodecs method(Class<?> contract, String name, boolean client) {
		return Contract.of(contract)
			.methods()
			.stream()
			.filter((method) -> method.name().equals(name))
			.map((method) -> new MethodCodecs(method, this.formats, ListedErrors.NONE,
					client ? null : new JsonViews(method, contract)))
			.findFirst()
			.orElseThrow();
	}

	/** Return the text of the findings about a method on one side. */
	String check(Class<?> contract, String name, boolean client) {
		method(contract, name, client);
		return text(start());
	}

	List<Finding> start() {
		return this.checks.check(new ApplicationView(this.context));
	}

}
