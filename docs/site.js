// The search takes a leading dash for "without this word", so it gets a flag without its dashes.
for (const input of document.querySelectorAll('[data-md-component="search-query"]')) {
  const value = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, "value");
  Object.defineProperty(input, "value", {
    get: () => value?.get?.call(input).replace(/(^|\s)-+/g, "$1"),
    set: value?.set,
  });
}
