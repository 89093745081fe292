package io.rpcnet.internal.check.migration;

import java.lang.reflect.Type;
import java.util.Date;
import java.util.List;
import java.util.UUID;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import org.apache.catalina.valves.RemoteCIDRValve;
import org.aspectj.lang.annotation.Aspect;
import org.aspectj.lang.annotation.Before;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.MethodParameter;
import org.springframework.core.convert.converter.Converter;
import org.springframework.data.domain.Pageable;
import org.springframework.data.web.PageableDefault;
import org.springframework.format.FormatterRegistry;
import org.springframework.format.datetime.DateFormatter;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.converter.StringHttpMessageConverter;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.stereotype.Component;
import org.springframework.stereotype.Controller;
import org.springframework.validation.Validator;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.annotation.RequestScope;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.filter.ForwardedHeaderFilter;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.HandlerMethodReturnValueHandler;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.LocaleResolver;
import org.springframework.web.servlet.config.annotation.CorsRegistry;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.handler.SimpleMappingExceptionResolver;
import org.springframework.web.servlet.i18n.FixedLocaleResolver;
import org.springframework.web.servlet.i18n.LocaleChangeInterceptor;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyAdvice;
import org.springframework.web.servlet.mvc.method.annotation.ResponseEntityExceptionHandler;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcService;
import io.rpcnet.WarningItems;
import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.service.RpcExceptionMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for {@link ControllerReview} on Spring MVC, with each role and selector of
 * controller advice. Extensions that are set up but not expected are harmless or do not
 * apply.
 */
@ExtendWith(OutputCaptureExtension.class)
class ControllerReviewTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone().webServer();

	@Test
	void eachExtensionIsReportedOnceDespiteAnRpcMapper(CapturedOutput output) {
		assertThatRuntimeException().isThrownBy(() -> this.nodes.start(Shop.class,
				(builder) -> builder.sources(Basket.class), "--spring.web.locale=de"));
		WarningItems.assertReported(output,
				"""
						application/global.ExceptionHandler        RpcExceptionMapper
						!application/global.InitBinder             validate
						!application/global.ModelAttribute         RpcCallLocal
						!application/global.RequestBodyAdvice      validate
						!application/global.ResponseBodyAdvice     Change the result
						application/byAnnotation.ExceptionHandler  RpcExceptionMapper
						!application/filter                        access rule
						!application/registered                    access rule
						!application/closing                       access rule
						!application/valves                        WebServerFactoryCustomizer.*access rule
						application/errors                         RpcExceptionMapper
						application/converter                      RpcMapperCustomizer
						!application/localeResolver                LocaleContextHolder
						!application/locale                        spring.web.locale
						application/basket                         request-scoped bean
						Accounts/request                           HttpServletRequest
						Accounts/close.path                        pattern in the path
						!application/web.getValidator              validate
						!application/LocaleChangeInterceptor       handler interceptor
						!application/LocaleChangeInterceptor#2     handler interceptor
						!Accounts/close.ResponseStatus             The call succeeds
						!Uploads/clear.ResponseStatus              The call succeeds
						!application/ControllerReviewTests.Users   return value handler
						!application/logging                       around all methods
						Accounts/byType.ExceptionHandler           RpcExceptionMapper
						!Accounts/find.user                        Users, which resolves the parameter 'user'.*Any caller chooses
						!Accounts/find.headers                     access rule
						!Accounts/inner                            aspect 'inner' around .close.. It runs without an HTTP request
						Uploads/UploadController.ExceptionHandler  RpcExceptionMapper
						!Uploads/UploadController.ModelAttribute   RpcCallLocal
						""");
	}

	@Test
	@Tag("slow")
	void lazyBeansAreReportedWithoutBeingCreated() {
		ConfigurableApplicationContext shop = this.nodes.start(Shop.class, "--spring.main.lazy-initialization=true",
				"--rpcnet.warnings.ignore=controller-feature",
				// Otherwise, another check needs the message converters, and so MVC's
				// beans
				"--rpcnet.serialization.apply-modules-and-views=false");
		assertThat(new MigrationChecks().check(new ApplicationView(shop))).extracting(Finding::subject)
			.contains("application/global.InitBinder", "application/web.addArgumentResolvers",
					"application/web.addInterceptors");
		assertThat(shop.getBeanFactory().getSingletonNames()).doesNotContain("global", "errors");
	}

	@Test
	@Tag("slow")
	void filterThatCoversTheServletPathIsReported() {
		assertThatRuntimeException().isThrownBy(() -> this.nodes.start(Shop.class, "--spring.mvc.servlet.path=/admin"))
			.withStackTraceContaining("[controller-feature:application/admin]");
	}

	@Test
	void differenceIsAnErrorOnlyIfItCanChangeAnArgument(CapturedOutput output) {
		assertThatRuntimeException().isThrownBy(() -> this.nodes.start(SearchController.class));
		WarningItems.assertReported(output, """
				!application/users                 Converter 'users'.*in the handler
				!application/dates                 Formatter 'dates'
				!application/numbers.addFormatters in the handler
				application/search.addFormatters   in the handler
				application/receipts               Converter 'receipts'
				application/bodies                 Converter 'bodies'
				!Search/PageableDefault            Pass the page size
				!Search/byName.path                pattern in the path
				Search/byId.path                   pattern in the path
				Search/paths                       byName.name.
				""");
	}

	@Test
	void failedInspectionIsReportedInsteadOfThrown() {
		DifferenceReport report = new DifferenceReport(StartupWarning.CONTROLLER_FEATURE, Replacement.FILTER);
		report.inspect("Accounts", "advice", () -> {
			throw new NoClassDefFoundError("Missing");
		});
		assertThat(report.findings()).singleElement()
			.extracting(Finding::message)
			.asString()
			.containsPattern("Cannot be checked.*Missing");
	}

	@RequestScope
	@Component("basket")
	static class Basket {

	}

	public record User(String name) {
	}

	public interface Accounts {

		@GetMapping(path = "/account", headers = "From=inside")
		User find(User user);

		@PostMapping("/close/{id:[0-9]+}")
		@ResponseBody
		@ResponseStatus(HttpStatus.FORBIDDEN)
		void close();

	}

	public record Query(Date since) {
	}

	public record Note(String text) {
	}

	public interface Search {

		@PostMapping("/search")
		void find(@RequestParam List<User> users, Query query, @RequestBody Note note,
				@PageableDefault(sort = "id") Pageable page);

		@GetMapping("/names/{name:[a-z]+}")
		void byName(@PathVariable String name);

		@GetMapping("/ids/{id:[0-9]+}")
		void byId(@PathVariable long id);

	}

	@RpcService
	@RestController("search")
	@EnableAutoConfiguration
	static class SearchController implements Search, WebMvcConfigurer {

		@Override
		public void find(List<User> users, Query query, Note note, Pageable page) {
		}

		@Override
		public void byName(String name) {
		}

		@Override
		public void byId(long id) {
		}

		@Override
		public void addFormatters(FormatterRegistry registry) {
			registry.addConverter(String.class, UUID.class, UUID::fromString);
		}

		@Bean
		WebMvcConfigurer numbers() {
			return new WebMvcConfigurer() {

				@Override
				public void addFormatters(FormatterRegistry registry) {
					registry.addConverter(String.class, Long.class, Long::decode);
				}

			};
		}

		@Bean
		Converter<String, User> users() {
			return User::new;
		}

		@Bean
		DateFormatter dates() {
			return new DateFormatter();
		}

		@Bean
		Converter<Note, User> receipts() {
			return (note) -> new User(note.text());
		}

		@Bean
		Converter<String, Note> bodies() {
			return Note::new;
		}

	}

	public interface Uploads {

		@PostMapping("/${uploads:upload}")
		@ResponseStatus(HttpStatus.CREATED)
		void store(MultipartFile file);

		@PostMapping("/clear")
		void clear();

	}

	@RpcService
	@Controller
	static class AccountController implements Accounts {

		@Autowired
		HttpServletRequest request;

		@Override
		public User find(User user) {
			return user;
		}

		@Override
		public void close() {
		}

	}

	@RpcService
	@RestController
	@ResponseStatus(HttpStatus.GONE)
	static class UploadController implements Uploads {

		@Override
		public void clear() {
		}

		@Override
		public void store(MultipartFile file) {
		}

		@ExceptionHandler
		void handle(IllegalStateException failure) {
		}

		@ModelAttribute
		void authorize() {
		}

	}

	@RestControllerAdvice(name = "global")
	static class Global extends RequestBodyAdviceAdapter implements ResponseBodyAdvice<Object> {

		@ExceptionHandler
		void handle(IllegalStateException failure) {
		}

		@InitBinder
		void protect(WebDataBinder binder) {
		}

		@ModelAttribute
		void authorize() {
		}

		@Override
		public boolean supports(MethodParameter parameter, Type type,
				Class<? extends HttpMessageConverter<?>> converter) {
			return true;
		}

		@Override
		public boolean supports(MethodParameter result, Class<? extends HttpMessageConverter<?>> converter) {
			return true;
		}

		@Override
		public Object beforeBodyWrite(Object body, MethodParameter result, MediaType type,
				Class<? extends HttpMessageConverter<?>> converter, ServerHttpRequest request,
				ServerHttpResponse response) {
			return body;
		}

	}

	@ControllerAdvice(name = "byType", assignableTypes = Accounts.class)
	static class ByType extends ResponseEntityExceptionHandler {

	}

	@ControllerAdvice(name = "byAnnotation", annotations = Controller.class)
	static class ByAnnotation extends ResponseEntityExceptionHandler {

	}

	@ControllerAdvice(name = "byPackage", basePackages = "com.example")
	static class ByPackage extends ResponseEntityExceptionHandler {

	}

	@Aspect
	@Component("inner")
	static class Inner {

		@Before("@within(io.rpcnet.RpcService) && execution(* close())")
		void before() {
		}

	}

	@Aspect
	@Component("logging")
	static class Logging {

		@Before("@within(io.rpcnet.RpcService)")
		void before() {
		}

	}

	static class Users implements HandlerMethodArgumentResolver, HandlerMethodReturnValueHandler {

		@Override
		public boolean supportsParameter(MethodParameter parameter) {
			return parameter.getParameterType() == User.class;
		}

		@Override
		public Object resolveArgument(MethodParameter parameter, ModelAndViewContainer model, NativeWebRequest request,
				WebDataBinderFactory binders) {
			return new User(request.getRemoteUser());
		}

		@Override
		public boolean supportsReturnType(MethodParameter result) {
			return supportsParameter(result);
		}

		@Override
		public void handleReturnValue(Object value, MethodParameter result, ModelAndViewContainer model,
				NativeWebRequest request) {
		}

	}

	@Component("web")
	static class Web implements WebMvcConfigurer {

		@Override
		public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
			resolvers.add(new Users());
		}

		@Override
		public void addReturnValueHandlers(List<HandlerMethodReturnValueHandler> handlers) {
			handlers.add(new Users());
		}

		@Override
		public void addInterceptors(InterceptorRegistry registry) {
			registry.addInterceptor(new LocaleChangeInterceptor()).addPathPatterns("/account");
			registry.addInterceptor(new LocaleChangeInterceptor()).addPathPatterns("/upload");
			registry.addInterceptor(new LocaleChangeInterceptor()).addPathPatterns("/admin/**");
		}

		@Override
		public Validator getValidator() {
			return Validator.forType(User.class, (user, errors) -> errors.reject("unknown"));
		}

		@Override
		public void addCorsMappings(CorsRegistry registry) {
			registry.addMapping("/account");
		}

	}

	@EnableAutoConfiguration
	@Import({ AccountController.class, UploadController.class, Global.class, ByType.class, ByAnnotation.class,
			ByPackage.class, Inner.class, Logging.class, Web.class })
	static class Shop {

		@Bean
		RpcExceptionMapper mapper() {
			return (failure) -> null;
		}

		@Bean
		Filter filter() {
			return (request, response, chain) -> chain.doFilter(request, response);
		}

		@Bean
		FilterRegistrationBean<Filter> registered() {
			return new FilterRegistrationBean<>(filter());
		}

		@Bean
		FilterRegistrationBean<Filter> admin() {
			return filterOf("/admin/*");
		}

		@Bean
		FilterRegistrationBean<Filter> closing() {
			return filterOf("/admin/*", "/close/7");
		}

		@Bean
		FilterRegistrationBean<Filter> disabled() {
			FilterRegistrationBean<Filter> registration = filterOf("/*");
			registration.setEnabled(false);
			return registration;
		}

		@Bean
		ForwardedHeaderFilter forwarded() {
			return new ForwardedHeaderFilter();
		}

		private static FilterRegistrationBean<Filter> filterOf(String... patterns) {
			FilterRegistrationBean<Filter> registration = new FilterRegistrationBean<>(
					(request, response, chain) -> chain.doFilter(request, response));
			registration.addUrlPatterns(patterns);
			return registration;
		}

		@Bean
		WebServerFactoryCustomizer<TomcatServletWebServerFactory> valves() {
			return (factory) -> factory.addContextValves(new RemoteCIDRValve());
		}

		@Bean
		HandlerExceptionResolver errors() {
			return new SimpleMappingExceptionResolver();
		}

		@Bean
		HttpMessageConverter<String> converter() {
			return new StringHttpMessageConverter();
		}

		@Bean
		LocaleResolver localeResolver() {
			return new FixedLocaleResolver();
		}

	}

}
