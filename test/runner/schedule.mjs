// @ts-check
/**
 * Divides test files into processes and shards, by their recorded times. Unit tests share one process for each
 * top-level directory, and integration tests for each directory: loading the modules takes longer than most tests.
 */
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { nameOf } from './selection.mjs';
import { SUITES } from './suites.mjs';

/** Matches a file that runs itself again, waits on a terminal, logs in to a host, or does work before its tests begin. */
const NEEDS_OWN_PROCESS = /from '.*\/(?:namespace|pty|remote\/start)\.js'|^const .* = await /m;
/** Directories whose files each have a process, except in `npm test`, where the simulations run few seeds. */
const UNSHARED = new Set(['integration/docs', 'integration/simulator', 'long', 'simulator', 'system']);
/** A directory that takes longer is divided, so that more processors and shards can share it. */
const MAX_BATCH_SECONDS = 90;

/** @typedef {{ readonly seconds: number }} Timed */

/** @param {readonly Timed[]} tests */
const secondsOf = (tests) => tests.reduce((sum, { seconds }) => sum + seconds, 0);

/**
 * Files with the same key can share a process.
 * @param {{ file: string, suite?: object }} test
 */
function processKey({ file, suite }) {
  const [top = ''] = nameOf(file).split('/');
  const directory = top === 'integration' || top === 'laws' ? dirname(nameOf(file)) : top;
  const isUnshared = suite !== SUITES.default && UNSHARED.has(directory);
  return isUnshared || NEEDS_OWN_PROCESS.test(readFileSync(file, 'utf8')) ? file : directory;
}

/**
 * The tests of each process: the longest first, so that none runs alone at the end.
 * @template {Timed & { readonly file: string, readonly suite?: { command: string } }} Test
 * @param {readonly Test[]} tests
 */
export function scheduleBatches(tests) {
  /** @type {Map<string, Test[]>} */
  const open = new Map();
  /** @type {Test[][]} */
  const full = [];
  for (const test of tests) {
    const key = `${test.suite?.command} ${processKey(test)}`;
    const batch = open.get(key) ?? [];
    const isFull = batch.length > 0 && secondsOf(batch) + test.seconds > MAX_BATCH_SECONDS;
    if (isFull) full.push(batch);
    open.set(key, isFull ? [test] : [...batch, test]);
  }
  return [...full, ...open.values()].sort((a, b) => secondsOf(b) - secondsOf(a));
}

/**
 * The files of each process, regardless of their times.
 * @param {readonly string[]} files
 */
export const batchesOf = (files) =>
  scheduleBatches(files.map((file) => ({ file, seconds: 0 }))).map((batch) => batch.map(({ file }) => file));

/**
 * Gives each batch to the shard that has the least work so far. Every machine computes the same division.
 * @template {Timed} Test
 * @param {readonly Test[][]} batches the longest first
 * @param {{ part: number, count: number }} shard
 */
export function shardOf(batches, { part, count }) {
  const loads = Array(count).fill(0);
  return batches.filter((batch) => {
    const lightest = loads.indexOf(Math.min(...loads));
    loads[lightest] += secondsOf(batch);
    return lightest === part - 1;
  });
}

/** @typedef {readonly import('./selection.mjs').TestFile[]} Batch */

/** @param {Batch} batch */
const isSystem = ([test]) => test?.suite === SUITES.system;

/**
 * System tests often wait for their hosts, and the others mostly compute. So a run of both gets more jobs, which start
 * with the others.
 * @param {readonly Batch[]} batches
 * @param {number} requested the number of jobs, or 0 for the default
 */
export function jobsFor(batches, requested) {
  const usual = batches[0]?.[0]?.suite.jobs ?? 0;
  const isMixed = batches.some(isSystem) && !batches.every(isSystem);
  const length = requested || (isMixed ? Math.ceil(usual * 1.5) : usual);
  return Array.from({ length }, (_, index) => ({ prefersSystem: index % 3 !== 1 }));
}

/**
 * Removes the longest batch of the job's kind, or else of any.
 * @param {Batch[]} waiting
 * @param {{ prefersSystem: boolean }} job
 */
export function takeBatch(waiting, { prefersSystem }) {
  const index = waiting.findIndex((batch) => isSystem(batch) === prefersSystem);
  return waiting.splice(Math.max(index, 0), 1)[0];
}
