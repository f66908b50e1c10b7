import { createRequire } from 'node:module';

/** Loads xmldom on first use, since it takes megabytes. Bundles use `build/bun/xmldom.js` instead of this file. */
export const loadXmldom = (): typeof import('@xmldom/xmldom') => createRequire(import.meta.url)('@xmldom/xmldom');
