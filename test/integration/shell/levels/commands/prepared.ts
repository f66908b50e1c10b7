/** The rows of all commands, each ready for its last line. */
import { mkdtempSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { clusterBench, installAgent } from '../../../../shell/levels/cluster.js';
import { LEVELS } from '../../../../shell/levels/commands/levels.js';
import type { LevelRows, Row } from '../../../../shell/levels/commands/row.js';

/** A row's bench after all lines but the last. It records the programs that run on hosts. */
export async function prepared(top: string, level: LevelRows, row: Row) {
  const directory = mkdtempSync(join(top, 'row-'));
  installAgent(directory);
  await level.prepare?.(directory);
  const env = { PATH: process.env['PATH'] ?? '', ...level.env?.(directory), ...row.bench?.env };
  const on = clusterBench(directory, { ...row.bench, env });
  const lines = [row.run].flat().map((line) => line.replaceAll('DIR', directory));
  const original = on.saved();
  await on.run(...lines.slice(0, -1));
  on.output();
  return { ...on, directory, original, line: lines.at(-1) as string };
}

/** The agent's own log and the caches of metadata and logs are no change. */
export const filesIn = (directory: string) =>
  (readdirSync(directory, { recursive: true }) as string[])
    .filter((name) => !/^(asked|history-|\.cache|ra\b)/.test(name) && statSync(join(directory, name)).isFile())
    .sort()
    .map((name) => [name, readFileSync(join(directory, name), 'latin1')]);

export const ROWS = LEVELS.flatMap((level) =>
  Object.entries(level.rows).flatMap(([name, rows]) => rows.map((row) => ({ level, name, row }))),
);
