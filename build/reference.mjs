// @ts-check
/** npm run reference: rewrites docs/reference/ and the library's result types from the command tables. */
import { writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { at, bootstrap } from './bootstrap.mjs';
import { buildJs } from './typescript.mjs';

bootstrap();
buildJs();
/** @type {typeof import('../completions/main.js')} */
const { commandResultTypes, libraryTypes, writeReference } = await import(
  pathToFileURL(at('dist', 'js', 'completions', 'main.js')).href
);
await writeReference(at('docs', 'reference'));
writeFileSync(at('shell', 'library', 'results.ts'), libraryTypes());
writeFileSync(at('shell', 'library', 'command-results.ts'), await commandResultTypes());
