import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseDocument, sectionsIn, valueIn } from '../../../lib/corosync/document.js';
import type { PcsResult } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { reasonOf } from '../corosync/file.js';
import { placeOf } from '../system/settings.js';

/** Users and groups that may connect to Corosync. Each has a file in uidgid.d; see corosync.conf(5). */
interface Permission {
  readonly uid: string;
  readonly gid: string;
}

const directoryOf = ({ env }: PcsContext): string => placeOf(env, 'corosync_uidgid_dir', '/etc/corosync/uidgid.d');

function readPermissions(directory: string): ReadonlyMap<string, Permission> {
  if (!existsSync(directory)) return new Map();
  return new Map(
    readdirSync(directory).flatMap((file) => {
      if (!statSync(join(directory, file), { throwIfNoEntry: false })?.isFile()) return [];
      const [section] = sectionsIn(parseDocument(readFileSync(join(directory, file), 'utf8'), file), 'uidgid');
      const [uid, gid] = section ? [valueIn(section, 'uid') ?? '', valueIn(section, 'gid') ?? ''] : ['', ''];
      return uid === '' && gid === '' ? [] : [[file, { uid, gid }] as const];
    }),
  );
}

/** `pcs cluster uidgid [add|remove uid=… gid=…]` */
export function uidgid(words: readonly string[], context: PcsContext): PcsResult | undefined {
  const directory = directoryOf(context);
  try {
    return listOrChange(words, context, directory);
  } catch (error) {
    const { path } = error as NodeJS.ErrnoException;
    throw path === undefined ? error : new Refused(`Unable to access the uidgid files: ${reasonOf(error, path)}`);
  }
}

function listOrChange(words: readonly string[], context: PcsContext, directory: string): PcsResult | undefined {
  const found = readPermissions(directory);
  const [verb, ...options] = words;
  if (verb === undefined) {
    const lines = [...found.values()].map(({ uid, gid }) => `UID/GID: uid=${uid} gid=${gid}`).sort();
    if (lines.length === 0) context.reports.info('No uidgids configured');
    return { text: () => lines };
  }
  if (!['add', 'delete', 'remove'].includes(verb) || options.length === 0) throw new CommandLineError();
  const wanted = parsePermission(options);
  const { uid, gid } = wanted;
  const files = [...found].filter(([, each]) => each.uid === uid && each.gid === gid).map(([file]) => file);
  if (verb === 'add') {
    if (files.length > 0) throw new Refused(`uidgid file with uid=${uid} and gid=${gid} already exists`);
    add(directory, wanted);
  } else {
    if (files.length === 0) throw new Refused(`no uidgid files with uid=${uid} and gid=${gid} found`);
    for (const file of files) rmSync(join(directory, file));
  }
  return undefined;
}

function parsePermission(options: readonly string[]): Permission {
  const found = { uid: '', gid: '' };
  for (const option of options) {
    const [name = '', ...value] = option.split('=');
    if (value.length === 0) throw new Refused('uidgid options must be of the form uid=<uid> gid=<gid>');
    if (name !== 'uid' && name !== 'gid') throw new Refused(`${name} is not a valid key, you must use uid or gid`);
    if (/[{}\s]/.test(value.join('='))) throw new Refused(`${name} cannot be '${value.join('=')}'`);
    found[name] = value.join('=');
  }
  if (found.uid === '' && found.gid === '') throw new Refused('you must set either uid or gid');
  return found;
}

function add(directory: string, { uid, gid }: Permission): void {
  mkdirSync(directory, { recursive: true });
  const name = `pcs-uidgid-${uid}-${gid}`.replaceAll('/', '');
  let file = name;
  for (let count = 1; existsSync(join(directory, file)); count++) file = `${name}-${count}`;
  const lines = [...(uid === '' ? [] : [`  uid: ${uid}`]), ...(gid === '' ? [] : [`  gid: ${gid}`])];
  writeFileSync(join(directory, file), `uidgid {\n${lines.join('\n')}\n}\n`);
}
