/**
 * Bundles the library for Node.js and Bun: `bun library.js JSON`. A bundle loads faster than the compiled files.
 */
import { join } from 'node:path';
import { substituting } from './substitutes.js';

const { outdir, identity } = JSON.parse(process.argv[2] ?? '{}');
if (!outdir) throw new Error('usage: bun library.js JSON, with outdir and identity');

await Bun.build({
  entrypoints: [join(import.meta.dir, 'library-entry.js')],
  naming: { entry: 'index.js', chunk: '[hash].js' },
  outdir,
  plugins: [substituting(['native', 'xmldom'])],
  define: { COMPILED_BUILD: JSON.stringify(identity), LIBRARY_DIRECTORY: 'import.meta.dirname' },
  target: 'node',
  format: 'esm',
  splitting: true,
  minChunkSize: 16384,
  // White space stays: Node prints the whole source line of an uncaught error.
  minify: { syntax: true },
});
