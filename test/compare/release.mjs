// @ts-check
/** npm run compare-release: the previous release and this tree on the same lines (docs/design/compare-release.md). */
import { at, bootstrap } from '../../build/bootstrap.mjs';
import { buildExecutablesQuickly } from '../../build/compile.mjs';
import { buildJs } from '../../build/typescript.mjs';

bootstrap();
buildJs();
const { main } = await import(at('dist', 'js', 'test', 'compare', 'release', 'main.js'));
process.exitCode = await main(process.argv.slice(2), async () => {
  await buildExecutablesQuickly();
  return at('dist');
});
