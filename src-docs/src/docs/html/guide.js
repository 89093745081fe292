'use strict';
{

const MOST = 30;     // results that are shown
const AROUND = 150;  // characters in the excerpt of a result

const field = document.getElementById('guide-words');
const found = document.getElementById('guide-found');
const hits = document.getElementById('guide-hits');
let pages;

// A page on a disk may load scripts from there, but no data: so the index is a script that calls this.
window.guideIndex = (index) => {
	pages = index;
	show();
};

function loadIndex() {
	const script = document.createElement('script');
	script.src = 'guide-index.js';
	document.head.append(script);
}

const SUFFIX = '(?:ies|ied|y?ing|ers?|e[ds]|[esy])';

/** The patterns that match a search word in its usual forms: retry and retries, timeout and time-outs. */
function wordOf(typed) {
	const stem = typed.replaceAll('-', '').replace(new RegExp('(?<=....)' + SUFFIX + '$|(?<=...)s$', 'i'), '');
	const letters = [...stem].map((letter) => letter.replace(/[^\p{L}\p{N}]/u, '\\$&')).join('-?');
	const source = letters + (stem.length > 3 ? SUFFIX : 's') + '?';
	return {
		source,
		whole: new RegExp('(?<![a-z0-9])' + source + '(?![a-z0-9])', 'gi'),
		start: new RegExp('(?<![a-z0-9])' + source, 'gi'),
		anywhere: new RegExp(source, 'i'),
	};
}

/** How well a section matches a word. A page title outranks a heading, a heading outranks text, and a whole word outranks a prefix. */
function points({ id, heading, text }, { sections }, word) {
	const inHeading = (pattern, weight) => weight * (heading.match(pattern) || []).reduce((_, match) => 1 + match.length / heading.length, 0);
	const inText = (pattern, weight, most) => Math.min(most, weight * (text.match(pattern) || []).length);
	return (inHeading(word.whole, 100) || inHeading(word.start, 30)) * (id ? 1 : 3)
		+ inText(word.whole, 4, 60) + inText(word.start, 1, 10)
		+ (word.anywhere.test(heading + ' ' + text) ? 1 : 0)
		+ (word.anywhere.test(sections[0].heading) ? 0.5 : 0);
}

function find(words) {
	const results = [];
	for (const page of pages) {
		for (const section of page.sections) {
			const each = words.map((word) => points(section, page, word));
			if (Math.min(...each) > 0 && Math.max(...each) >= 1) {
				// The square root prefers a good match of all words to a perfect match of one
				results.push({ page, section, points: each.reduce((sum, more) => sum + Math.sqrt(more), 0) });
			}
		}
	}
	return results.sort((one, other) => other.points - one.points);
}

/** An element with a text, in which the words are marked. */
function marked(name, text, words) {
	const element = document.createElement(name);
	text.split(new RegExp('(' + words.map((word) => word.source).join('|') + ')', 'i')).forEach((part, index) => {
		const mark = document.createElement('mark');
		mark.textContent = part;
		element.append(index % 2 ? mark : part);
	});
	return element;
}

/** The part of a text with the first of the words, or its beginning. */
function around(text, words) {
	const first = Math.min(...words.map((word) => text.search(word.start)).filter((at) => at >= 0));
	const start = first > 50 && first < Infinity ? text.indexOf(' ', first - 50) + 1 : 0;
	const part = text.slice(start, start + AROUND);
	return (start ? '… ' : '') + (start + AROUND < text.length ? part.replace(/\S*$/, '…') : part);
}

function link({ page, section }, number, words) {
	const element = document.createElement('a');
	element.href = page.file + (section.id && '#' + section.id);
	element.id = 'guide-hit-' + number;
	element.role = 'option';
	element.tabIndex = -1;
	element.append(marked('b', page.sections[0].heading, words));
	if (section.id) {
		element.append(' › ', marked('span', section.heading, words));
	}
	element.append(marked('small', around(section.text, words), words));
	return element;
}

function show() {
	const typed = field.value.match(/[^\s-]\S*/g);
	found.hidden = !typed || !pages;
	field.ariaExpanded = !found.hidden;
	if (!found.hidden) {
		const words = typed.map(wordOf);
		const results = find(words);
		hits.replaceChildren(...results.slice(0, MOST).map((result, number) => link(result, number, words)));
		found.querySelector('[role=status]').textContent = results.length === 0 ? 'No results'
			: results.length === 1 ? '1 result' : results.length + ' results' + (results.length > MOST ? `, showing the first ${MOST}` : '');
		found.scrollTop = 0;
	}
	select(hits.firstElementChild);
}

function select(hit) {
	hits.querySelector('[aria-selected]')?.removeAttribute('aria-selected');
	if (found.hidden || !hit) {
		field.removeAttribute('aria-activedescendant');
		return;
	}
	hit.ariaSelected = true;
	field.setAttribute('aria-activedescendant', hit.id);
	hit.scrollIntoView({ block: 'nearest' });
}

function close() {
	found.hidden = true;
	field.ariaExpanded = false;
}

const keys = {
	ArrowDown: (selected) => select(selected?.nextElementSibling || hits.firstElementChild),
	ArrowUp: (selected) => select(selected?.previousElementSibling || hits.lastElementChild),
	Enter: (selected) => selected?.click(),
	Escape: () => found.hidden ? field.blur() : close(),
};

field.addEventListener('focus', () => pages ? show() : loadIndex());
field.addEventListener('input', show);
field.addEventListener('keydown', (event) => {
	if (keys[event.key] && !event.isComposing) {
		event.preventDefault();
		keys[event.key](found.hidden ? null : hits.querySelector('[aria-selected]'));
	}
});
found.parentElement.addEventListener('focusout', (event) => {
	if (!found.parentElement.contains(event.relatedTarget)) {
		close();
	}
});
hits.addEventListener('click', close);
document.addEventListener('keydown', (event) => {
	if (event.key === '/' && !event.ctrlKey && !event.metaKey && !event.altKey && event.target !== field) {
		event.preventDefault();
		field.focus();
		field.select();
	}
});

// The menu shows where the page is, and the list of sections folds when one is chosen.

const menu = document.getElementById('guide-menu');
const sections = document.getElementById('guide-sections');
const current = menu.querySelector('[aria-current]');

function showCurrent() {
	if (current) {
		menu.scrollTop += current.getBoundingClientRect().top - menu.getBoundingClientRect().top - menu.clientHeight / 2;
	}
}

showCurrent();
menu.addEventListener('toggle', showCurrent);
sections.addEventListener('click', (event) => event.target.closest('a') && sections.hidePopover());

}
