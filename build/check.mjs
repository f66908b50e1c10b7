// @ts-check
/** npm run check: the linter and the type checker. */
import { at, bootstrap, run } from './bootstrap.mjs';
import { checkTypes } from './typescript.mjs';

bootstrap();
run(process.execPath, [at('node_modules', '@biomejs', 'biome', 'bin', 'biome'), 'check', '.']);
checkTypes();
