import { statSync } from 'node:fs';
import { CibError, fromSystemError, isUnreadableInput } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { parseDocument } from '../../cib/xml/parse.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { forced } from '../../lib/clients/cib/forced.js';
import { openCib } from '../../lib/clients/cib/open.js';
import { shadowFile } from '../../lib/clients/cib/shadow.js';
import type { CommandResult } from '../../lib/command/command.js';
import type { Context } from '../../lib/command/context.js';
import { mayLackQuorum } from '../../lib/command/override.js';
import type { Impact } from '../../lib/editing/impact.js';
import { type Shadow, ShadowStore } from '../../lib/editing/shadow.js';
import type { Args } from '../../lib/os/arguments/parse.js';
import { readText } from '../../lib/os/fs/text.js';

import { isForced, type Name } from './options.js';

/** The result of a query or command. */
export interface Value {
  /** `nothing` for commands, as opposed to queries. */
  readonly shows: 'instance' | 'file' | 'content' | 'diff' | 'nothing';
  readonly instance?: string;
  readonly file?: string;
  /** XML text of the shadow copy. */
  readonly content?: string;
  /** The differences from the cluster's CIB, as text. */
  readonly diff?: readonly string[];
  /** The differences as a patchset. Only a plan masks its secrets: programs must be able to apply that of --diff. */
  readonly patchset?: string;
  /** The actions that a commit would cause, as text. */
  readonly actions?: string;
  /** The same as data. */
  readonly impact?: Impact;
  /** For --if-plan. */
  readonly plan_id?: string;
  /** Shown only in text output. */
  readonly notes?: readonly string[];
  /** What to do next. */
  readonly instruction?: string;
}

/** One invocation: its shadow instance and options. */
export class Run {
  readonly active: string | undefined;

  constructor(
    readonly args: Args<Name>,
    readonly context: Context,
    readonly named: string | undefined,
  ) {
    this.active = context.env['CIB_shadow'];
  }

  /** The instance named on the command line, or else the active instance. */
  get instance(): string {
    const instance = this.named ?? this.active;
    if (instance === undefined) throw new CibError('ENXIO', 'No active shadow configuration defined');
    return instance;
  }

  get file(): string {
    return shadowFile(this.instance, this.context.env);
  }

  /** Connect to the real CIB, ignoring the active shadow copy. */
  async withRealCib<T>(use: (client: CibClient) => Promise<T>): Promise<T> {
    const { CIB_shadow: _, ...env } = this.context.env;
    let client: CibClient;
    try {
      client = await openCib(env, this.context.program, undefined, { warn: this.context.warn });
    } catch (error) {
      throw prefixed('Could not connect to CIB', error);
    }
    try {
      return await use(mayLackQuorum(isForced(this.args), env) ? forced(client) : client);
    } finally {
      await client.close();
    }
  }

  get store(): ShadowStore {
    return new ShadowStore(this.instance, this.context.env);
  }

  /** @throws CibError if there is no such shadow copy */
  mustExist(): void {
    try {
      statSync(this.file);
    } catch (error) {
      throw prefixed(`Could not access shadow instance '${this.instance}'`, fromSystemError(error));
    }
  }

  async read(): Promise<Element> {
    return this.parsing(async () => parseDocument(await readText(this.file)));
  }

  readWithBase(): Promise<Shadow> {
    return this.parsing(() => this.store.read());
  }

  private async parsing<T>(read: () => Promise<T>): Promise<T> {
    try {
      return await read();
    } catch (error) {
      if (!(error instanceof CibError) || !(error.code === 'bad_xml' || isUnreadableInput(error)))
        throw fromSystemError(error);
      const where = { ...error.place, file: this.file };
      throw new CibError('no_input', `Could not parse XML from input file '${this.file}'`, {}, [
        new CibError('bad_xml', error.message, where).located,
      ]);
    }
  }
}

export function prefixed(message: string, error: unknown): CibError {
  if (!(error instanceof CibError)) throw error;
  const reason = error.code === 'EPROTONOSUPPORT' ? error.located : error.rc.description;
  return new CibError(error.code, `${message}: ${reason}`);
}

export const failWith =
  (message: string) =>
  (error: unknown): never => {
    throw prefixed(message, error);
  };

export async function query(client: CibClient): Promise<Element> {
  const { output } = await client.call({ operation: 'query' }).catch(failWith('Could not query the non-shadow CIB'));
  return output as Element;
}

/** The error for a destructive command that lacks --force. */
export function forceRequired(
  run: Run,
  reason: string,
  what: 'cluster' | 'shadow file',
  exit: CommandResult<Value>['exit'] = 'USAGE',
): CommandResult<Value> {
  const other =
    exit === 'USAGE' && run.active !== undefined && run.active !== run.instance
      ? `.\nAdditionally, the supplied shadow instance (${run.instance}) is not the same as the active one (${run.active})`
      : '';
  const message = `${reason}${other}.\nTo prevent accidental destruction of the ${what}, the --force flag is required in order to proceed.`;
  return { exit: exit as 'USAGE', errors: [`${run.context.program}: ${message}`] };
}
