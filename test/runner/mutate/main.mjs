// @ts-check
/** `npm run mutate -- PATH…`: builds, copies the checkout, and runs a mutation campaign in the copy. */
import { spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { at, bootstrap, root } from '../../../build/bootstrap.mjs';
import { buildExecutablesQuickly, generate } from '../../../build/compile.mjs';
import { buildJs } from '../../../build/typescript.mjs';

const USAGE = 'Usage: npm run mutate -- [--count N] [--seed N] [--seconds N] [--only ID]… [--tests FILTER]… PATH…';
const HOME = at('dist', 'mutate');
const COPY = join(HOME, String(process.pid));
/** The executable cannot be mutated, so the copy's commands run on Node.js. */
const NOT_COPIED = /^(?:\..*|node_modules|dist|mutate|metronome)$/;

/**
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  console.error(`${message}\n${USAGE}`);
  process.exit(2);
}

function parseArguments() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        count: { type: 'string', default: '20' },
        seed: { type: 'string', default: String(randomInt(1, 1_000_000)) },
        seconds: { type: 'string', default: '60' },
        only: { type: 'string', multiple: true, default: [] },
        tests: { type: 'string', multiple: true, default: [] },
      },
    });
  } catch (error) {
    return fail(/** @type {Error} */ (error).message);
  }
}

/**
 * @param {string} option
 * @param {string} text
 */
const positive = (option, text) =>
  /^[1-9]\d*$/.test(text) ? Number(text) : fail(`Invalid ${option} '${text}': expected a positive integer`);

/** @param {string} argument */
function sourcePath(argument) {
  const path = relative(root, resolve(argument));
  const isCompiled = /^(?!\.|$)/.test(path) && existsSync(at('dist', 'js', path.replace(/\.ts$/, '.js')));
  return isCompiled && existsSync(at(path)) ? path : fail(`Invalid path '${argument}': expected TypeScript source`);
}

function copyCheckout() {
  mkdirSync(join(COPY, 'dist'), { recursive: true });
  for (const directory of ['.', 'dist']) {
    for (const name of readdirSync(at(directory)).filter((each) => !NOT_COPIED.test(each)))
      cpSync(at(directory, name), join(COPY, directory, name), { recursive: true, verbatimSymlinks: true });
  }
  symlinkSync(at('node_modules'), join(COPY, 'node_modules'));
}

/**
 * Removes the copy after the other exit handlers, which use it.
 * @param {number} status
 */
function exit(status) {
  process.on('exit', () => rmSync(COPY, { recursive: true, force: true, maxRetries: 3 }));
  process.exit(status);
}

const { values, positionals } = parseArguments();
const limits = { count: positive('--count', values.count), seconds: positive('--seconds', values.seconds) };
if (positionals.length === 0) fail('No path given');
if (spawnSync('unshare', ['--map-root-user', '--net', 'ip', 'link'], { stdio: 'ignore' }).status !== 0)
  fail('Cannot confine the tests: this needs unshare, ip and permission to create namespaces');
bootstrap();
buildJs();
const paths = positionals.map(sourcePath);
await buildExecutablesQuickly();
await generate();

process.on('SIGINT', () => exit(130));
process.on('SIGTERM', () => exit(143));
let status = 1;
try {
  copyCheckout();
  /** @type {typeof import('./campaign.mjs')} */
  const { runCampaign } = await import(pathToFileURL(join(COPY, 'test', 'runner', 'mutate', 'campaign.mjs')).href);
  if (await runCampaign({ ...values, ...limits, paths, cacheDirectory: HOME })) status = 0;
} catch (error) {
  console.error(error);
}
exit(status);
