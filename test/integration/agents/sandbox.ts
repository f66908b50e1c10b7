/** Runs the scripts in agents/ with mocks of the programs that they call. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Test } from 'tap';
import { repository } from '../../harness/repository.js';

export const AGENTS = join(repository(import.meta.dirname), 'agents');

export type Variables = Readonly<Record<string, string>>;

export interface Outcome {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** The reason to skip a test that replaces files of the kernel, or false. */
export const withoutMounts = spawnSync('unshare', ['-rm', 'true']).status !== 0 && 'needs user namespaces';

export class Sandbox {
  readonly directory: string;
  /** Paths of the host, with the files of the sandbox that an agent sees instead. */
  readonly mounts = new Map<string, string>();

  constructor(t: Test) {
    this.directory = t.testdir();
    this.recorder('attrd_updater');
  }

  path = (name: string): string => join(this.directory, name);

  write(name: string, text: string, mode = 0o644): string {
    mkdirSync(dirname(this.path(name)), { recursive: true });
    writeFileSync(this.path(name), text, { mode });
    return this.path(name);
  }

  mock = (name: string, script: string): string => this.write(`bin/${name}`, `#!/bin/sh\n${script}\n`, 0o755);

  /** A mock whose arguments `calls` returns. */
  recorder = (name: string): string => this.mock(name, `{ printf '%s\\t' "$@"; echo; } >> '${this.path(name)}.calls'`);

  /** The calls since the last time that this was asked. */
  calls(name: string): string[][] {
    const file = this.path(`${name}.calls`);
    const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
    rmSync(file, { force: true });
    return lines.map((line) => line.split('\t').slice(0, -1));
  }

  /** The values that attrd_updater got since the last time, by attribute; null for a deletion. */
  attributes(): Record<string, string | null> {
    const values: Record<string, string | null> = {};
    for (const words of this.calls('attrd_updater')) {
      const name = words[words.indexOf('--name') + 1] as string;
      const update = words.findIndex((word) => word === '--update' || word === '--update-both');
      if (update >= 0) values[name] = words[update + 1] as string;
      else if (words.includes('--delete')) values[name] = null;
    }
    return values;
  }

  run(command: readonly string[], variables: Variables): Outcome {
    const binds = [...this.mounts].map(([target, name]) => `mount --bind '${this.path(name)}' ${target};`).join('');
    const [program, ...args] = binds
      ? ['unshare', '-rm', 'sh', '-ec', `${binds} exec "$@"`, 'sh', ...command]
      : command;
    const env = { PATH: `${this.path('bin')}:${process.env['PATH']}:/usr/sbin`, ...variables };
    return spawnSync(program as string, args, { env, encoding: 'utf8' });
  }

  /** Runs an action of an `ocf:pacemaker` agent. */
  agent(name: string, action: string, parameters: Variables = {}): Outcome {
    return this.run([join(AGENTS, 'pacemaker', name), action], {
      HA_VARRUN: this.path('run'),
      HA_RSCTMP: this.path('run'),
      OCF_RESOURCE_INSTANCE: 'test',
      ...Object.fromEntries(Object.entries(parameters).map(([key, value]) => [`OCF_RESKEY_${key}`, value])),
    });
  }
}
