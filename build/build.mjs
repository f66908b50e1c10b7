/**
 * npm run build: dist/js for Node, dist/metronome (one executable, by Bun), dist/bin with every
 * command under its own name, dist/share with completions and man pages, and dist/library for `import`.
 * `node build/build.mjs js` builds only dist/js.
 */
import { bootstrap } from './bootstrap.mjs';
import { buildAll } from './compile.mjs';
import { buildJs } from './typescript.mjs';

bootstrap();
if (process.argv[2] === 'js') buildJs();
else await buildAll();
