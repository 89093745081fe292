package io.rpcnet.service;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import io.rpcnet.internal.server.HandlerScope;

/**
 * Keeps an {@link EntityManager} open around blocking handlers, as open-in-view does for
 * controllers. Requires JPA and Spring ORM, which are optional.
 *
 * @param factory the application's primary factory
 */
record OpenEntityManager(EntityManagerFactory factory) implements HandlerScope {

	static @Nullable HandlerScope of(ObjectProvider<EntityManagerFactory> factories) {
		EntityManagerFactory factory = factories.getIfUnique();
		return (factory != null) ? new OpenEntityManager(factory) : null;
	}

	@Override
	public Resource open() {
		// A servlet filter may have opened one for a call over HTTP
		if (TransactionSynchronizationManager.hasResource(this.factory)) {
			return Resource.NONE;
		}
		EntityManager entities = this.factory.createEntityManager();
		TransactionSynchronizationManager.bindResource(this.factory, new EntityManagerHolder(entities));
		return new Resource(() -> TransactionSynchronizationManager.unbindResource(this.factory),
				() -> EntityManagerFactoryUtils.closeEntityManager(entities));
	}

}
