package io.rpcnet.internal.codec;

import java.util.List;
import java.util.Map;

import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;
import org.springframework.data.domain.SliceImpl;
import org.springframework.data.domain.Sort;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that receivers with their own classes get the bean properties of Spring Data's
 * types.
 */
class PagePropertiesTests {

	private static final Pageable REQUEST = PageRequest.of(2, 20, Sort.by("name"));

	@ParameterizedTest
	@EnumSource
	void payloadHasEachBeanPropertyButSort(Format format) {
		Map.of(Page.class, new PageImpl<>(List.of("tea"), REQUEST, 41), Slice.class,
				new SliceImpl<>(List.of("tea"), REQUEST, true), Pageable.class, REQUEST)
			.forEach((type, value) -> {
				ObjectNode asBean = (ObjectNode) format.tree(Unpooled.wrappedBuffer(format.bytes(value)));
				assertThat(format.tree(format.value(type).encode(value)).properties())
					.containsAll(asBean.without("sort").properties());
			});
	}

	@Test
	void pageThatBeganAtAnyOffsetKeepsItsTotal() {
		Page<?> page = (Page<?>) Format.CBOR.decode(Page.class,
				"{\"content\":[15,16,17],\"page\":{\"size\":10,\"number\":1,\"totalElements\":18}}");
		assertThat(List.of(page.getTotalElements(), page.map(String::valueOf).getTotalElements())).containsOnly(18L);
		assertThat(page.getTotalPages()).isEqualTo(2);
	}

}
