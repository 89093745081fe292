package io.rpcnet.internal.schema;

import jakarta.validation.Validator;
import org.springframework.beans.factory.BeanFactory;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.internal.codec.ApplicationJackson;
import io.rpcnet.internal.codec.ApplicationJacksonFactory;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.JsonViews;
import io.rpcnet.internal.contract.ValidatedMethod;
import io.rpcnet.service.HandlerProperties;

/**
 * Creates the {@link ContractDescription description} of a contract from the serializers
 * and deserializers that calls use, and from the constraints that its service enforces.
 *
 * @param mapper the mapper of JSON payloads
 * @param beans provides the application's validator and its configuration of Jackson
 */
public record ContractSchemas(ObjectMapper mapper, BeanFactory beans) {

	/**
	 * Describe a contract.
	 * @param service the class of the service, not of a proxy
	 */
	public ContractDescription describe(Contract contract, Class<?> service) {
		boolean byDefault = this.beans.getBeanProvider(HandlerProperties.class)
			.stream()
			.allMatch(HandlerProperties::validateArguments);
		boolean validated = ValidatedMethod.of(contract.methods().get(0), service, byDefault) != null;
		ApplicationJackson application = contract.isBuiltIn() ? ApplicationJackson.none()
				: ApplicationJacksonFactory.create(this.beans);
		ConstraintReader constraints = validated
				? ValidatorConstraintReader.of(contract.type(), service, this.beans.getBeanProvider(Validator.class))
				: ConstraintReader.NONE;
		SchemaWriter writer = new SchemaWriter(application.customize(this.mapper), constraints);
		ObjectNode description = JsonNodeFactory.instance.objectNode().put("format", ContractDescription.FORMAT);
		ObjectNode methods = description.putObject("methods");
		for (ContractMethod method : contract.methods()) {
			new MethodSchemas(writer, method, ValidatedMethod.of(method, service, byDefault),
					application.appliesViews() ? new JsonViews(method, service).ofResult() : null)
				.describe(methods.putObject(method.name()));
		}
		writer.definitions().addTo(description);
		return new ContractDescription(description);
	}

}
