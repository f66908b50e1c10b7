import { mkdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { CibError, fromSystemError } from '../../cib/result/error.js';
import { readIfReadable } from '../os/fs/read.js';

/** Values by `section.name`. */
export type Values = Map<string, string>;

/**
 * Read an INI file; a missing file is empty. An indented line continues the previous value.
 * @throws CibError `EINVAL` with the line number of a syntax error
 */
export function readValues(file: string): Values {
  const text = readIfReadable(file) ?? '';
  const values: Values = new Map();
  let section: string | undefined;
  let last: string | undefined;
  for (const [index, raw] of text.split('\n').entries()) {
    const line = raw.trim();
    const fail = (message: string) => new CibError('EINVAL', message, { file, line: index + 1 });
    if (line === '' || /^[#;]/.test(line)) continue;
    const header = /^\[([^\]]+)\]$/.exec(line);
    if (header) {
      section = header[1] as string;
      last = undefined;
      continue;
    }
    if (section === undefined) throw fail('File contains no section headers.');
    if (/^\s/.test(raw) && last !== undefined) {
      values.set(last, `${values.get(last)}\n${line}`);
      continue;
    }
    const [, name, value = ''] = /^([^=:]+?)\s*[=:]\s*(.*)$/.exec(line) ?? [];
    if (name === undefined) throw fail(`invalid option line '${line}'`);
    last = `${section}.${name}`;
    values.set(last, value);
  }
  return values;
}

const LAST_READ = new Map<string, { readonly version: string; readonly values: ReadonlyMap<string, string> }>();

/** Like `readValues`, but reads a file again only if it has changed. */
export function currentValues(file: string): ReadonlyMap<string, string> {
  const version = versionOf(file);
  if (version === undefined) return new Map();
  const last = LAST_READ.get(file);
  if (last?.version === version) return last.values;
  const values = readValues(file);
  // A read that has failed gives no values, and must be repeated.
  if (values.size > 0) LAST_READ.set(file, { version, values });
  return values;
}

function versionOf(file: string): string | undefined {
  try {
    const stats = statSync(file, { throwIfNoEntry: false });
    return stats && [stats.dev, stats.ino, stats.size, stats.ctimeMs].join();
  } catch {
    return undefined;
  }
}

/** @throws CibError if it cannot be written */
export function writeValues(file: string, values: Values): void {
  const sections = new Map<string, string[]>();
  for (const [key, value] of values) {
    const at = key.indexOf('.');
    const section = key.slice(0, at);
    if (!sections.has(section)) sections.set(section, []);
    sections.get(section)?.push(`${key.slice(at + 1)} = ${value.replaceAll('\n', '\n\t')}\n`);
  }
  const text = [...sections].map(([section, lines]) => `[${section}]\n${lines.join('')}\n`).join('');
  LAST_READ.delete(file);
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  } catch (error) {
    throw fromSystemError(error, `${file}: ${(error as Error).message}`);
  }
}
