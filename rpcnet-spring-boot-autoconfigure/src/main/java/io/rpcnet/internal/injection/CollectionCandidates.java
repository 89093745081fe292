package io.rpcnet.internal.injection;

import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinitionHolder;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.AutowireCandidateResolver;

/**
 * Omits the client of a contract from injected collections if another bean implements the
 * contract. No flag of a bean definition can do that without also affecting single
 * injection points, such as that of a service which calls its peers.
 *
 * @param delegate makes all other decisions
 * @param beans the beans of the application
 */
record CollectionCandidates(AutowireCandidateResolver delegate,
		ConfigurableListableBeanFactory beans) implements AutowireCandidateResolver {

	/** The private classes with which Spring looks for the elements of collections. */
	private static final Set<String> ELEMENT_DESCRIPTORS = Set.of("MultiElementDescriptor",
			"StreamDependencyDescriptor");

	@Override
	public boolean isAutowireCandidate(BeanDefinitionHolder bean, DependencyDescriptor descriptor) {
		boolean omitted = ImportedContract.isClientBean(bean.getBeanName())
				&& ELEMENT_DESCRIPTORS.contains(descriptor.getClass().getSimpleName())
				&& !CompetingBeans
					.of(ImportedContract.ofClientBean(bean.getBeanName(), this.beans.getBeanClassLoader()), this.beans)
					.isEmpty();
		return !omitted && this.delegate.isAutowireCandidate(bean, descriptor);
	}

	@Override
	public boolean isRequired(DependencyDescriptor descriptor) {
		return this.delegate.isRequired(descriptor);
	}

	@Override
	public boolean hasQualifier(DependencyDescriptor descriptor) {
		return this.delegate.hasQualifier(descriptor);
	}

	@Override
	public @Nullable String getSuggestedName(DependencyDescriptor descriptor) {
		return this.delegate.getSuggestedName(descriptor);
	}

	@Override
	public @Nullable Object getSuggestedValue(DependencyDescriptor descriptor) {
		return this.delegate.getSuggestedValue(descriptor);
	}

	@Override
	public @Nullable Object getLazyResolutionProxyIfNecessary(DependencyDescriptor descriptor, @Nullable String bean) {
		return this.delegate.getLazyResolutionProxyIfNecessary(descriptor, bean);
	}

	@Override
	public @Nullable Class<?> getLazyResolutionProxyClass(DependencyDescriptor descriptor, @Nullable String bean) {
		return this.delegate.getLazyResolutionProxyClass(descriptor, bean);
	}

	@Override
	public AutowireCandidateResolver cloneIfNecessary() {
		return this.delegate.cloneIfNecessary();
	}

}
