import { existsSync, readFileSync } from 'node:fs';
import { CibError } from '../../../cib/result/error.js';
import { parseDocument, type Section } from '../../../lib/corosync/document.js';
import { Baseline } from '../../../lib/hosts/baseline.js';
import { configurationFile } from '../../../lib/hosts/corosync/file.js';
import { readWhole } from '../../../lib/os/fs/read.js';
import { writeDurably } from '../../../lib/os/fs/write.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { setting } from '../system/settings.js';
import { membersOf } from './facts.js';

/** The path of corosync.conf: the value of --corosync_conf, or else the local file. */
export const pathOf = ({ env, ...context }: PcsContext): string =>
  context.given.get('corosync_conf') ?? setting(env, 'corosync_conf_file') ?? configurationFile(env);

export const hasConfiguration = (context: PcsContext): boolean => existsSync(pathOf(context));

/** @throws Refused if it cannot be read or parsed */
export const readCorosync = (context: PcsContext): Section => parseCorosync(textOf(context));

/** The named nodes of this host's cluster; none if it has no corosync.conf. */
export const localNodeNames = (context: PcsContext): string[] =>
  hasConfiguration(context) ? membersOf(readCorosync(context)).flatMap(({ name }) => name ?? []) : [];

const baselines = new WeakMap<PcsContext['reports'], Baseline>();

/** A copy of corosync.conf from before the command's first read, to detect concurrent changes. */
export function baselineOf(context: PcsContext): Baseline | undefined {
  if (!context.has('corosync_conf') && !baselines.has(context.reports))
    baselines.set(context.reports, new Baseline(pathOf(context)));
  return baselines.get(context.reports);
}

/** @throws Refused if it cannot be read */
export function textOf(context: PcsContext): string {
  baselineOf(context);
  return readBytes(pathOf(context), 'Corosync configuration').toString();
}

/**
 * Edit the file given with --corosync_conf.
 * @throws CommandLineError if it cannot be read or written
 */
export async function editFile(context: PcsContext, edit: (root: Section) => unknown): Promise<void> {
  const path = pathOf(context);
  const accessFile = <T>(what: 'read' | 'write', action: () => T): T => {
    try {
      return action();
    } catch (error) {
      throw new CommandLineError(`Unable to ${what} Corosync configuration '${path}': ${reasonOf(error, path)}`);
    }
  };
  const root = parseCorosync(
    accessFile('read', () => readFileSync(path, 'utf8')),
    (problem) => {
      context.reports.fatal(problem);
    },
  );
  await edit(root);
  context.reports.check();
  accessFile('write', () => writeDurably(path, layout(root), 0o644));
}

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'No such file or directory',
  EACCES: 'Permission denied',
  EISDIR: 'Is a directory',
  ENOTDIR: 'Not a directory',
  ENOSPC: 'No space left on device',
  EROFS: 'Read-only file system',
};

/** Formats a system error as pcs does. */
export function reasonOf(error: unknown, path: string): string {
  const { code = '', message } = error as NodeJS.ErrnoException;
  return `${REASONS[code] ?? message}: '${path}'`;
}

/**
 * @param problem the start of the error
 * @throws Refused if the access fails
 */
export function accessing<T>(path: string, problem: string, access: () => T): T {
  try {
    return access();
  } catch (error) {
    throw new Refused(`${problem}: ${reasonOf(error, path)}`);
  }
}

/**
 * @param role the file's description in errors
 * @throws Refused
 */
export const readBytes = (path: string, role = 'file'): Buffer =>
  accessing(path, `Unable to read ${role} '${path}'`, () => readWhole(path));

export function parseCorosync(text: string, onError?: (problem: string) => void): Section {
  try {
    return parseDocument(text);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const line = text.split('\n')[(error.place.line ?? 1) - 1] ?? '';
    const problem = `Unable to parse corosync config: ${describeSyntaxError(line.trim())}`;
    onError?.(problem);
    throw new Refused(problem);
  }
}

/** Describes the syntax error in a line. */
function describeSyntaxError(line: string): string {
  if (/^[\w.-]+\s*\{$/.test(line)) return 'missing closing brace';
  if (line.includes('{')) {
    return /\{\s*$/.test(line) ? 'missing a section name before {' : 'extra characters after {';
  }
  if (line === '}') return 'unexpected closing brace';
  if (line.includes('}')) return 'extra characters before or after }';
  return 'a line is not opening or closing a section or key: value';
}

/** Serializes a section as pcs does: values first, then subsections, separated by blank lines. Drops comments. */
export function layout(section: Section, depth = 0): string {
  const indent = '    '.repeat(depth);
  // A key may be repeated, such as `uid` in `uidgid`.
  const values = section.entries
    .map((entry) => (entry.kind === 'pair' ? `${indent}${entry.key}: ${entry.value}\n` : ''))
    .join('');
  const sections = section.entries.flatMap((entry) =>
    entry.kind === 'section' ? [`${indent}${entry.name} {\n${layout(entry, depth + 1)}${indent}}\n`] : [],
  );
  return [...(values === '' ? [] : [values]), ...sections].join('\n');
}
