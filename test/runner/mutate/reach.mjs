// @ts-check
/** Measures which mutants each test file reaches, and how long it takes. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { batchesOf } from '../schedule.mjs';
import { nameOf } from '../selection.mjs';
import { runBatch } from './batch.mjs';
import { digest, withProbes } from './sites.mjs';

/**
 * @typedef {import('./sites.mjs').Module} Module
 * @typedef {{ seconds: number, cpuSeconds: number }} Cost
 * @typedef {Cost & { version: string, reached: string[], modules: Record<string, string> }} Measurement
 * @typedef {Cost & { file: string, reached: Set<string> }} Test
 */

const TIMEOUT_SECONDS = 900;

/** @param {string} file */
const versionOf = (file) => digest(readFileSync(file, 'utf8'));

/**
 * A module is loaded once for all files of a process. What it reaches while loading counts for each file that uses it.
 * @param {readonly import('./probe.mjs').Entry[]} log
 * @param {ReadonlyMap<string, Module>} moduleOf by mutant
 * @returns {Map<string, Measurement>} by test file
 */
function measurementsIn(log, moduleOf) {
  const starts = log.flatMap(({ began }, index) => (began && (index === 0 || began !== log[0]?.began) ? [index] : []));
  const loaded = new Set();
  /** @type {string[]} */
  const whileLoading = [];
  for (const { pid, reached, loaded: source } of log) {
    if (source) loaded.add(`${pid} ${source}`);
    if (reached && !loaded.has(`${pid} ${moduleOf.get(reached)?.source}`)) whileLoading.push(reached);
  }
  return new Map(
    starts.map((start, index) => {
      const entries = log.slice(start, starts[index + 1]);
      // In a shared process, the first file is logged again once Node.js and tap have loaded.
      const own = entries.slice(entries.findLastIndex((entry) => entry.began));
      const { began = '', time = 0 } = own[0] ?? {};
      const ids = entries.flatMap(({ reached }) => reached ?? []);
      const used = new Set(ids.flatMap((id) => moduleOf.get(id) ?? []));
      const shared = whileLoading.filter((id) => used.has(/** @type {Module} */ (moduleOf.get(id))));
      const seconds = ((log[starts[index + 1] ?? -1]?.time ?? Date.now()) - time) / 1000;
      const modules = Object.fromEntries([...used].map(({ source, text }) => [source, digest(text)]));
      const cpuSeconds = own.reduce((sum, entry) => sum + (entry.cpuSeconds ?? 0), 0);
      const reached = [...new Set([...ids, ...shared])];
      return [began, { version: versionOf(began), seconds, cpuSeconds, reached, modules }];
    }),
  );
}

/**
 * @param {readonly string[]} files compiled tests
 * @param {readonly Module[]} modules
 * @param {string} cache a file that keeps each measurement until the test or a module that it reached changes
 * @returns {Promise<Test[]>}
 */
export async function measureReach(files, modules, cache) {
  /** @returns {Record<string, Measurement>} */
  const readCache = () => (existsSync(cache) ? JSON.parse(readFileSync(cache, 'utf8')) : {});
  const known = readCache();
  const versions = new Map(modules.map(({ source, text }) => [source, digest(text)]));
  const moduleOf = new Map(modules.flatMap((module) => module.mutants.map(({ id }) => [id, module])));
  const stale = files.filter((file) => {
    const { version, modules: used = {} } = known[nameOf(file)] ?? {};
    return version !== versionOf(file) || Object.entries(used).some(([source, was]) => versions.get(source) !== was);
  });

  for (const module of modules) writeFileSync(module.path, withProbes(module));
  const batches = batchesOf(stale);
  for (let batch = batches.shift(); batch; batch = batches.shift()) {
    console.error(`Measuring ${nameOf(batch[0] ?? '')}${batch.length > 1 ? ` and ${batch.length - 1} more` : ''} …`);
    const { log, begun, failure } = await runBatch(batch, { bails: false, timeoutSeconds: () => TIMEOUT_SECONDS });
    if (failure) console.error(`It failed without a mutant: ${failure}`);
    const measured = [...measurementsIn(log, moduleOf)].map(([file, measurement]) => [nameOf(file), measurement]);
    Object.assign(known, Object.fromEntries(measured));
    // Another campaign may have added to the cache.
    writeFileSync(cache, JSON.stringify({ ...readCache(), ...Object.fromEntries(measured) }));
    // A crash leaves the remaining files to a new process.
    if (begun.length < batch.length) batches.unshift(batch.slice(begun.length));
  }
  for (const { path, text } of modules) writeFileSync(path, text);

  return files.map((file) => {
    const { seconds = 0, cpuSeconds = 0, reached = [] } = known[nameOf(file)] ?? {};
    return { file, seconds, cpuSeconds, reached: new Set(reached) };
  });
}
