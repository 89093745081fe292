package io.rpcnet.internal.check.migration;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.io.support.ResourcePatternResolver;
import org.springframework.util.ClassUtils;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Reports the Dubbo filters of an application and its libraries, which RPC calls bypass.
 * It reads Dubbo's extension files, because Dubbo is not a dependency.
 */
final class DubboFilters implements StartupCheck {

	/** The interface whose presence shows that the application uses Dubbo. */
	static final String FILTER = "org.apache.dubbo.rpc.Filter";

	private static final List<String> TYPES = List.of(FILTER, "org.apache.dubbo.rpc.cluster.filter.ClusterFilter",
			"com.alibaba.dubbo.rpc.Filter");

	private static final List<String> LOCATIONS = List.of("classpath*:META-INF/dubbo/",
			"classpath*:META-INF/dubbo/internal/", "classpath*:META-INF/services/");

	@Override
	public List<Finding> check(ApplicationView application) {
		ResourcePatternResolver resources = new PathMatchingResourcePatternResolver(
				application.beans().getBeanClassLoader());
		DifferenceReport report = new DifferenceReport(StartupWarning.CONTROLLER_FEATURE, Replacement.DUBBO_FILTER);
		report.inspect(Difference.APPLICATION, "filters", () -> find(resources));
		return report.findings();
	}

	// A line has the form 'name=class # comment', of which only the class is required
	private static Stream<Difference> find(ResourcePatternResolver resources) {
		return LOCATIONS.stream()
			.flatMap((location) -> TYPES.stream().map(location::concat))
			.flatMap((location) -> lines(location, resources))
			.map((line) -> line.replaceFirst("#.*", "").replaceFirst(".*=", "").strip())
			.filter((filter) -> filter.contains(".") && !filter.startsWith("org.apache.dubbo."))
			.map((filter) -> Difference.lost(Difference.APPLICATION, filter,
					"the Dubbo filter " + ClassUtils.getShortName(filter), Replacement.DUBBO_FILTER));
	}

	private static Stream<String> lines(String location, ResourcePatternResolver resources) {
		try {
			List<String> lines = new ArrayList<>();
			for (Resource file : resources.getResources(location)) {
				file.getContentAsString(StandardCharsets.UTF_8).lines().forEach(lines::add);
			}
			return lines.stream();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
