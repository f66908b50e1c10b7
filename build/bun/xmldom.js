/** `lib/agents/xmldom.ts` in a form that the bundler follows. The package is still evaluated on first use. */
export const loadXmldom = () => require('@xmldom/xmldom');
