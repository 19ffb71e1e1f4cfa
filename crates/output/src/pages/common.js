// What the scripts of a page share. The page's data is inserted only as text nodes.
'use strict';

/** Page state, stored in the URL fragment. A link to a section adds that to the state. */
const urlState = {
  params: new URLSearchParams(),
  read() {
    const has = !location.hash || location.hash.includes('=');
    if (has) this.params = new URLSearchParams(location.hash.slice(1));
    else if (this.params.size) this.save({ section: location.hash.slice(1) });
    return has;
  },
  /** @param {Record<string, string>} values An empty value is removed. */
  save(values) {
    for (const [name, value] of Object.entries(values)) {
      if (value) this.params.set(name, value); else this.params.delete(name);
    }
    history.replaceState(null, '', `#${this.params}`);
  },
  /**
   * Calls `apply` with the state now and whenever the fragment changes.
   * @param {(params: URLSearchParams) => void} apply
   */
  subscribe(apply) {
    addEventListener('hashchange', () => this.read() && apply(this.params));
    this.read();
    apply(this.params);
    document.getElementById(this.params.get('section') ?? '')?.scrollIntoView();
  },
};

/**
 * Creates an element. String children become text nodes.
 * @template {keyof HTMLElementTagNameMap} Name
 * @param {Name} name
 * @param {Partial<HTMLElementTagNameMap[Name]>} properties
 * @param {...(Node | string)} children
 */
function make(name, properties, ...children) {
  const element = document.createElement(name);
  Object.assign(element, properties);
  element.append(...children);
  return element;
}

/**
 * Returns a test for a part of a name, or for a whole name if the query has `*` or `?`.
 * @param {string} query
 * @returns {(name: string) => boolean}
 */
function compilePattern(query) {
  const text = query.trim();
  const source = text.replace(/[.+^${}()|[\]\\]/g, '\\$&').replace(/\*+/g, '.*').replaceAll('?', '.');
  const pattern = new RegExp(/[*?]/.test(text) ? `^${source}$` : source, 'i');
  return (name) => pattern.test(name);
}

/** @param {Entry[]} entries */
function listNames(entries) {
  const names = entries.map((entry) => entry.name);
  return names.length <= 4 ? names.join(', ') : `${names.slice(0, 3).join(', ')}, … (${names.length})`;
}
