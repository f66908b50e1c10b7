// @ts-check
/** npm run reference: rewrites docs/reference/ from the command tables. */
import { pathToFileURL } from 'node:url';
import { at, bootstrap } from './bootstrap.mjs';
import { buildJs } from './typescript.mjs';

bootstrap();
buildJs();
const { writeReference } = await import(pathToFileURL(at('dist', 'js', 'completions', 'main.js')).href);
await writeReference(at('docs', 'reference'));
