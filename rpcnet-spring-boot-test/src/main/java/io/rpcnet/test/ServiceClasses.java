package io.rpcnet.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import org.springframework.context.annotation.ComponentScan;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.classreading.CachingMetadataReaderFactory;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.util.ClassUtils;

import io.rpcnet.RpcService;

/**
 * Finds all services in the packages of an application, whatever conditions they have.
 */
final class ServiceClasses {

	private ServiceClasses() {
	}

	/**
	 * Return the classes with {@link RpcService}, and what methods with it return.
	 * @param application the main class, whose packages are those that it scans
	 */
	static Stream<Class<?>> of(Class<?> application) {
		ClassLoader classes = application.getClassLoader();
		return packages(application).distinct()
			.flatMap((name) -> namesIn(name, classes).stream())
			// A method may not declare what it returns
			.filter((type) -> !type.equals(Object.class.getName()) && ClassUtils.isPresent(type, classes))
			.map((type) -> ClassUtils.resolveClassName(type, classes));
	}

	private static Stream<String> packages(Class<?> application) {
		Stream<String> scanned = AnnotatedElementUtils.findMergedRepeatableAnnotations(application, ComponentScan.class)
			.stream()
			.flatMap((scan) -> Stream.concat(Arrays.stream(scan.basePackages()),
					Arrays.stream(scan.basePackageClasses()).map(Class::getPackageName)));
		return Stream.concat(Stream.of(application.getPackageName()), scanned);
	}

	private static List<String> namesIn(String packageName, ClassLoader classes) {
		String pattern = "classpath*:%s/**/*.class".formatted(ClassUtils.convertClassNameToResourcePath(packageName));
		MetadataReaderFactory metadata = new CachingMetadataReaderFactory(classes);
		List<String> names = new ArrayList<>();
		try {
			for (Resource file : new PathMatchingResourcePatternResolver(classes).getResources(pattern)) {
				AnnotationMetadata type = metadata.getMetadataReader(file).getAnnotationMetadata();
				if (type.isAnnotated(RpcService.class.getName())) {
					names.add(type.getClassName());
				}
				type.getAnnotatedMethods(RpcService.class.getName())
					.forEach((method) -> names.add(method.getReturnTypeName()));
			}
			return names;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
