/**
 * The files through which the actions and the keeper talk. They are lost at a boot. Root writes the orders, the
 * password and the parameters; the keeper writes only below `own`.
 */

import { chmodSync, chownSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { uptime } from 'node:os';
import { join } from 'node:path';
import type { Account } from '../../lib/os/accounts.js';
import { readIfReadable } from '../../lib/os/fs/read.js';
import { tryParseJson } from '../../lib/os/json.js';
import type { ProcessId } from '../../lib/os/processes/process.js';
import type { Policy } from './core/view.js';
import type { Layout } from './layout.js';

export interface Settings {
  readonly resource: string;
  readonly node: string;
  /** At which the other nodes reach this one. */
  readonly host: string;
  readonly user: string;
  readonly layout: Layout;
  readonly policy: Policy;
  /** The node has had a ledger for this resource, in any directory. */
  readonly wasFounded?: boolean | undefined;
}

export const ELECTION_TIMEOUT_MS = 10_000;

/** What the cluster wants. The resource is started while this exists. */
export interface Orders {
  /** New at each start, and at each demotion of a primary. */
  readonly run: string;
  readonly settings: Settings;
  /** `deadline` is for its election, by `sinceBoot`. */
  readonly attempt?: { readonly id: string; readonly deadline: number } | undefined;
}

/** The parameters that configure the server. They can contain passwords. */
export interface ServerParameters {
  readonly settings?: string | undefined;
  readonly access?: string | undefined;
}

/** What the keeper has seen. A keeper that replaces it continues from here. */
export interface Status {
  readonly run: string;
  /** By `sinceBoot`. */
  readonly at: number;
  /** The postmaster that should be running. */
  readonly server?: ProcessId | undefined;
  /** The server or a repair is under way, or the node waits for something else. */
  readonly isStarted?: boolean | undefined;
  readonly isFrozen?: boolean | undefined;
  /** It stays until the next run. */
  readonly failure?: string | undefined;
  /** When the keeper gave that failure to the controller, by `sinceBoot`. */
  readonly recordedAt?: number | undefined;
  /** The id of the last attempt that has made the server a primary, and of the last that was refused. */
  readonly promoted?: string | undefined;
  readonly refused?: string | undefined;
  readonly reason?: string | undefined;
}

/** Whether the current attempt has made the server a primary. */
export const hasPromoted = ({ promoted }: Status, { attempt }: Orders): boolean =>
  promoted !== undefined && promoted === attempt?.id;

/** Milliseconds on a monotonic clock that all processes share. */
export const sinceBoot = (): number => uptime() * 1000;

/** Replaces a file atomically, without a sync. */
export function replace(path: string, text: string, owner?: Account): void {
  const temporary = `${path}.new`;
  rmSync(temporary, { force: true });
  writeFileSync(temporary, text, { mode: 0o600, flag: 'wx' });
  if (owner) chownSync(temporary, owner.uid, owner.gid);
  renameSync(temporary, path);
}

export const readJson = <Value>(path: string): Value | undefined =>
  tryParseJson(readIfReadable(path) ?? '') as Value | undefined;

const PASSWORD_PREFIX = '*:*:*:*:';

export class RunFiles {
  readonly own: string;
  /** In the format of libpq. */
  readonly passfile: string;

  constructor(readonly directory: string) {
    this.own = join(directory, 'keeper');
    this.passfile = join(directory, 'pgpass');
  }

  create({ uid, gid }: Account): void {
    mkdirSync(this.own, { recursive: true });
    chmodSync(this.directory, 0o755);
    chownSync(this.own, uid, gid);
  }

  /** Leaves the keeper's directory, in which root must not act. */
  clear(): void {
    for (const name of ['orders.json', 'keeper.json', 'pgpass', 'parameters.json'])
      rmSync(join(this.directory, name), { force: true });
  }

  orders = (): Orders | undefined => readJson(join(this.directory, 'orders.json'));

  /** The keeper reads its user's name from the orders while it is root, so that user must not own them. */
  order(orders: Orders): void {
    const path = join(this.directory, 'orders.json');
    const text = JSON.stringify(orders);
    if (readIfReadable(path) === text) return;
    writeFileSync(`${path}.new`, text);
    chmodSync(`${path}.new`, 0o644);
    renameSync(`${path}.new`, path);
  }

  keeper = (): ProcessId | undefined => readJson(join(this.directory, 'keeper.json'));

  noteKeeper = (id: ProcessId): void => replace(join(this.directory, 'keeper.json'), JSON.stringify(id));

  status(run: string): Status | undefined {
    const status = readJson<Status>(join(this.own, 'status.json'));
    return status?.run === run ? status : undefined;
  }

  report = (status: Status): void => replace(join(this.own, 'status.json'), JSON.stringify(status));

  parameters = (): ServerParameters => readJson(join(this.directory, 'parameters.json')) ?? {};

  setParameters(parameters: ServerParameters, owner: Account): void {
    const text = JSON.stringify(parameters);
    if (text !== JSON.stringify(this.parameters())) replace(join(this.directory, 'parameters.json'), text, owner);
  }

  password = (): string =>
    (readIfReadable(this.passfile) ?? '').slice(PASSWORD_PREFIX.length, -1).replaceAll(/\\(.)/g, '$1');

  setPassword(password: string, owner: Account): void {
    if (this.password() === password) return;
    replace(this.passfile, `${PASSWORD_PREFIX}${password.replaceAll(/[\\:]/g, '\\$&')}\n`, owner);
  }
}
