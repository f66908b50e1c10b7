import { randomBytes } from 'node:crypto';
import { closeSync, mkdirSync, openSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { CibError } from '../../cib/result/error.js';
import { NODE_MARK } from '../../daemon/host/lab.js';
import { startDaemon } from '../../daemon/host/processes/subdaemon.js';
import type { LabLayout } from './layout.js';
import { processesOf, signalNode } from './processes.js';

/** The web page of a lab, served on loopback by a process of its own. Who can write to the lab's files gets in. */

/** The program that serves it. */
export const PAGE = 'metronome-page';
/** Links that are kept; older ones lead nowhere any more. */
const MOST_KEYS = 8;
/** Milliseconds between two looks whether it is served, and how often to look. */
const PAUSE = 25;
const LOOKS = 800;

type Environment = Readonly<Record<string, string | undefined>>;

const directoryOf = (lab: string): string => join(lab, 'page');
const keysOf = (lab: string): string => join(directoryOf(lab), 'keys');

export const hasPage = (lab: string): boolean => processesOf(directoryOf(lab)).length > 0;

/** Serve the page of a lab unless that is done already. @returns a link that lets in once */
export async function openPage(layout: LabLayout, env: Environment): Promise<string> {
  const { directory } = layout;
  const { port } = layout.settings;
  const place = directoryOf(directory);
  mkdirSync(keysOf(directory), { recursive: true, mode: 0o700 });
  if (!hasPage(directory)) {
    // The link would hand its key to whoever that is.
    if (await isServed(port))
      throw new CibError('EBUSY', `port ${port} is in use: run 'crm lab down' and 'crm lab up' to select a free one`);
    const output = openSync(join(place, 'output.log'), 'a', 0o640);
    const environment = { ...layout.clientEnvironment(env), [NODE_MARK]: place };
    const args = ['--port', String(port), '--logfile', join(place, 'page.log')];
    startDaemon(PAGE, () => {}, { args, environment, output }).unref();
    closeSync(output);
  }
  for (let looks = 0; !(await isServed(port)); looks++) {
    if (looks === LOOKS) throw new CibError('ETIME', `the web UI failed to start: see the logs in ${place}`);
    await new Promise((resolve) => setTimeout(resolve, PAUSE));
  }
  return `http://127.0.0.1:${port}/#key=${newKey(directory)}`;
}

export const closePage = (directory: string): void => {
  signalNode(directoryOf(directory), 'SIGTERM');
};

const isServed = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1');
    const tell = (answer: boolean) => () => {
      socket.destroy();
      resolve(answer);
    };
    socket.on('connect', tell(true)).on('error', tell(false));
  });

/** The names of files are the keys. The first part says which came first. */
function newKey(directory: string): string {
  const known = readdirSync(keysOf(directory)).sort();
  const next = Number.parseInt(known.at(-1) ?? '0', 36) + 1;
  for (const key of known.slice(0, 1 - MOST_KEYS)) rmSync(join(keysOf(directory), key));
  const key = `${next.toString(36).padStart(6, '0')}-${randomBytes(16).toString('hex')}`;
  writeFileSync(join(keysOf(directory), key), '', { mode: 0o600 });
  return key;
}

/** Whether a key lets in. It does so once. */
export function takeKey(directory: string, key: string): boolean {
  if (!/^\w+-\w+$/.test(key)) return false;
  try {
    rmSync(join(keysOf(directory), key));
    return true;
  } catch {
    return false;
  }
}
