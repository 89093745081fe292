package io.rpcnet.http;

import java.security.Principal;

import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.core.context.SecurityContextHolder;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;

/**
 * A service that tells callers who they are.
 */
@RpcService
@RpcContract(name = "web.Desk")
public class DeskService {

	public String who() {
		Principal caller = RpcContext.current().principal();
		return (caller != null) ? caller.getName() : "nobody";
	}

	@RequiresPermission("audit")
	public String audit() {
		return who();
	}

	@PreAuthorize("hasRole('ADMIN')")
	public String administer() {
		return SecurityContextHolder.getContext().getAuthentication().getName();
	}

	public String echo(String text) {
		return text;
	}

	public Flux<Integer> count(int to) {
		return Flux.range(1, to).publishOn(Schedulers.parallel());
	}

}
