/** Leads compiled tests to test-file.mjs where they ask for tap. */
const TESTS = new URL('../../dist/js/test/', import.meta.url).href;
const url = new URL('./file.mjs', import.meta.url).href;

export const resolve = (specifier, context, next) =>
  specifier === 'tap' && context.parentURL?.startsWith(TESTS) ? { url, shortCircuit: true } : next(specifier, context);
