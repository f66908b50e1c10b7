import { randomBytes } from 'node:crypto';
import { closeSync, mkdirSync, openSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { CibError } from '../../cib/result/error.js';
import type { Environment } from '../os/environment.js';
import { NODE_MARK } from '../os/lab.js';
import { startDaemon } from '../os/processes/subdaemon.js';
import type { LabLayout } from './layout.js';
import { processesOf, signalNode } from './processes.js';

/** A lab's web UI, served on loopback by its own process. Any user who can write the lab's files can log in. */

/** The name of the web UI's server program. */
export const PAGE = 'metronome-page';
/** Older login links expire. */
const MAX_KEYS = 8;

const POLL_INTERVAL_MS = 25;
const MAX_POLLS = 800;

const directoryOf = (lab: string): string => join(lab, 'page');
const keysOf = (lab: string): string => join(directoryOf(lab), 'keys');

export const hasPage = (lab: string): boolean => processesOf(directoryOf(lab)).length > 0;

/**
 * Starts the web UI unless it is running.
 * @returns a single-use login link
 */
export async function openPage(layout: LabLayout, env: Environment): Promise<string> {
  const { directory } = layout;
  const { port } = layout.settings;
  const pageDirectory = directoryOf(directory);
  mkdirSync(keysOf(directory), { recursive: true, mode: 0o700 });
  if (!hasPage(directory)) {
    // If another server has the port, opening the login link would reveal the key to it.
    if (await isServed(port))
      throw new CibError('EBUSY', `port ${port} is in use: run 'crm lab down' and 'crm lab up' to select a free one`);
    const output = openSync(join(pageDirectory, 'output.log'), 'a', 0o640);
    const environment = { ...layout.clientEnvironment(env), [NODE_MARK]: pageDirectory };
    const args = ['--port', String(port), '--logfile', join(pageDirectory, 'page.log')];
    startDaemon(PAGE, () => {}, { args, environment, output }).unref();
    closeSync(output);
  }
  for (let polls = 0; !(await isServed(port)); polls++) {
    if (polls === MAX_POLLS)
      throw new CibError('ETIME', `the web UI failed to start: see the logs in ${pageDirectory}`);
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
  }
  return `http://127.0.0.1:${port}/#key=${newKey(directory)}`;
}

export const closePage = (directory: string): void => {
  signalNode(directoryOf(directory), 'SIGTERM');
};

const isServed = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1');
    const finish = (answer: boolean) => () => {
      socket.destroy();
      resolve(answer);
    };
    socket.on('connect', finish(true)).on('error', finish(false));
  });

/** Each key is a file name, which begins with a sequence number. */
function newKey(directory: string): string {
  const known = readdirSync(keysOf(directory)).sort();
  const next = Number.parseInt(known.at(-1) ?? '0', 36) + 1;
  for (const key of known.slice(0, 1 - MAX_KEYS)) rmSync(join(keysOf(directory), key));
  const key = `${next.toString(36).padStart(6, '0')}-${randomBytes(16).toString('hex')}`;
  writeFileSync(join(keysOf(directory), key), '', { mode: 0o600 });
  return key;
}

/**
 * Consumes a key.
 * @returns whether it was valid
 */
export function consumeKey(directory: string, key: string): boolean {
  if (!/^\w+-\w+$/.test(key)) return false;
  try {
    rmSync(join(keysOf(directory), key));
    return true;
  } catch {
    return false;
  }
}
