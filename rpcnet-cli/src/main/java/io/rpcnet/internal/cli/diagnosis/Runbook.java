package io.rpcnet.internal.cli.diagnosis;

/**
 * The runbooks that problems link to.
 */
enum Runbook {

	CALLS("a-worker-refuses-calls"), DOWN("a-node-is-down"), SLOW("a-worker-is-slow"), NOT_READY("a-node-is-not-ready"),
	APART("nodes-do-not-find-each-other"), CERTIFICATE("a-certificate-expires"), REGION("calls-leave-the-region"),
	BLOCKED("calls-are-blocked-but-gossip-works"), UPDATE("update-and-roll-back"),
	NO_WORKERS("a-contract-has-no-workers");

	final String id;

	Runbook(String id) {
		this.id = id;
	}

}
