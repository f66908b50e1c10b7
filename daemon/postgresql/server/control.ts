/** The control file, as pg_controldata shows it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseLsn } from '../core/terms.js';
import type { Layout } from '../layout.js';
import { runProgram } from './programs.js';

export interface Control {
  /** Such as `shut down`, which only a primary leaves, or `in archive recovery`. */
  readonly state: string;
  readonly checkpoint: number;
  /** The data is consistent once the WAL has been replayed up to here. */
  readonly consistentAt: number;
  readonly pageBytes: number;
  readonly segmentBytes: number;
  /** The value with which the last primary ran. */
  readonly setting: (label: string) => string | undefined;
}

let last: { readonly key: string; readonly control: Control } | undefined;

/** @throws if the file is damaged, or belongs to another version */
export async function readControl(layout: Layout): Promise<Control> {
  const key = layout.datadir + readFileSync(join(layout.datadir, 'global', 'pg_control'), 'latin1');
  if (last?.key === key) return last.control;
  const { stdout, stderr } = await runProgram(layout, 'pg_controldata', [layout.datadir]);
  if (/CRC checksum does not match/i.test(stdout + stderr))
    throw new Error('the control file is damaged, or belongs to another version of PostgreSQL');
  const field = (label: string): string | undefined => new RegExp(`^${label}: +(.*)`, 'm').exec(stdout)?.[1];
  const lsn = (label: string): number => parseLsn(field(label) ?? '');
  const control = {
    state: field('Database cluster state') ?? '',
    checkpoint: lsn('Latest checkpoint location'),
    // The replay clears the backup's start when it reaches its end.
    consistentAt:
      lsn('Backup start location') === 0 ? lsn('Minimum recovery ending location') : Number.POSITIVE_INFINITY,
    pageBytes: Number(field('WAL block size')),
    segmentBytes: Number(field('Bytes per WAL segment')),
    setting: (label: string) => field(`${label} setting`),
  };
  last = { key, control };
  return control;
}
