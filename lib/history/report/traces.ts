/** The files that resource agents write after `crm resource trace`. */
import { existsSync, lstatSync, readdirSync, readFileSync } from 'node:fs';
import { basename, isAbsolute, join, resolve } from 'node:path';
import { parseXml } from '../../../cib/xml/parse.js';
import type { Files } from './files.js';
import type { Span } from './request.js';

export const DEFAULT_TRACE_DIRECTORY = '/var/lib/heartbeat/trace_ra';

/** `RESOURCE.ACTION.DATE.TIME`. The CIB can name any directory, so no other file is collected. */
export const isTrace = (path: string): boolean => /\.[\w-]+\.\d{4}-\d\d-\d\d\.\d\d:\d\d:\d\d$/.test(path);

/** The directories that a CIB or a patchset names. */
export function traceDirectoriesIn(xml: string): string[] {
  if (!xml.includes('"trace_dir"')) return [];
  const pairs = [...parseXml(xml).walk()].filter((pair) => pair.get('name') === 'trace_dir');
  return pairs.map((pair) => pair.get('value') ?? '').filter(isAbsolute);
}

/** The traces of a time range, as `DIRECTORY/AGENT/FILE`. */
export function tracesIn(directory: string, { from, to }: Span): Files {
  const files: Files = new Map();
  const entries = existsSync(directory) ? readdirSync(directory, { withFileTypes: true }) : [];
  for (const { name: agent } of entries.filter((entry) => entry.isDirectory())) {
    for (const name of readdirSync(join(directory, agent)).filter(isTrace)) {
      const path = join(directory, agent, name);
      const stat = lstatSync(path);
      if (!stat.isFile() || stat.mtimeMs < from || stat.mtimeMs > to) continue;
      files.set(join(basename(resolve(directory)), agent, name), readFileSync(path));
    }
  }
  return files;
}
