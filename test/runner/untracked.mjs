// @ts-check
/**
 * Preloaded to stop tap from tracking every promise, which it does to blame an uncaught exception on a subtest.
 * That slows the simulations down. An uncaught exception still fails its file.
 */
import hooks from 'node:async_hooks';
import { syncBuiltinESMExports } from 'node:module';

/** @type {import('node:async_hooks').AsyncHook} */
const inert = { enable: () => inert, disable: () => inert };
hooks.createHook = () => inert;
syncBuiltinESMExports();
