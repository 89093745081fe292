package io.rpcnet.internal.cli.input;

import org.jspecify.annotations.Nullable;

/**
 * A word for a value, or for a field at any depth inside the value.
 *
 * @param field the names that lead to the field, separated by dots, or null for the value
 * itself
 * @param word what was typed for it
 */
public record Assignment(@Nullable String field, String word) {

	/**
	 * Return this assignment as seen from the field whose name it starts with.
	 */
	public Assignment below(String name) {
		boolean nested = this.field != null && this.field.length() > name.length();
		return new Assignment((this.field != null && nested) ? this.field.substring(name.length() + 1) : null,
				this.word);
	}

}
