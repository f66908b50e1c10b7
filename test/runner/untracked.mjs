// @ts-check
/**
 * Preloaded to stop tap from tracking every promise, which it does to blame an uncaught exception on a subtest.
 * That slows the tests down. An uncaught exception still fails its file.
 */
import hooks from 'node:async_hooks';
import { syncBuiltinESMExports } from 'node:module';

/** @type {import('node:async_hooks').AsyncHook} */
const inert = { enable: () => inert, disable: () => inert };
hooks.createHook = () => inert;
syncBuiltinESMExports();

// A crash would skip the teardowns. Tap is imported late, because its timeout starts when it is loaded.
process.on('uncaughtException', async (error) => {
  process.exitCode = 1;
  const { t } = await import('./file.mjs');
  t.threw(error);
});
