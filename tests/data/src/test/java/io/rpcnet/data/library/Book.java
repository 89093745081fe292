package io.rpcnet.data.library;

import java.util.ArrayList;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonView;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/**
 * An entity with a lazy collection, and a field that a mixin hides.
 */
@Entity
public class Book {

	@Id
	private long id;

	private String title;

	private String supplier = "secret";

	private String state = "ordered";

	@ElementCollection
	private List<String> topics = new ArrayList<>(List.of("tea"));

	Book() {
	}

	Book(long id, String title) {
		this.id = id;
		this.title = title;
		this.state = null;
	}

	public long getId() {
		return this.id;
	}

	@JsonView(Library.Summary.class)
	public String getTitle() {
		return this.title;
	}

	public void setTitle(String title) {
		this.title = title;
	}

	public String getSupplier() {
		return this.supplier;
	}

	@JsonInclude(JsonInclude.Include.NON_NULL)
	public String getState() {
		return this.state;
	}

	public List<String> getTopics() {
		return this.topics;
	}

}
