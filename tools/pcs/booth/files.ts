import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { writeDurably } from '../../../lib/os/fs/write.js';
import { isLab } from '../../../lib/os/lab.js';
import { PATHS } from '../../../lib/pcsd/host.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { accessing, readBytes } from '../corosync/file.js';
import { plural } from '../output/text.js';
import { placeOf } from '../system/settings.js';
import { type BoothLine, parseBooth, writeBooth } from './config.js';

/** The configuration and key files of a booth instance. --booth-conf and --booth-key override the paths. */
export interface BoothFiles {
  readonly name: string;
  readonly config: string;
  readonly key: string;
  /** The files are in booth's configuration directory. */
  readonly installed: boolean;
}

const KEY_BYTES = 64;

/** @throws Refused if only one of the files is given, or the instance name is invalid */
export function boothFiles(context: PcsContext): BoothFiles {
  const config = context.value('booth-conf');
  const key = context.value('booth-key');
  if (config !== undefined && key === undefined) {
    throw new Refused('When --booth-conf is specified, --booth-key must be specified as well');
  }
  if (key !== undefined && config === undefined) {
    throw new Refused('When --booth-key is specified, --booth-conf must be specified as well');
  }
  const name = context.value('name') ?? 'booth';
  if (name.includes('/')) {
    throw new Refused(`booth name '${name}' is not valid, it cannot contain / characters`);
  }
  return config === undefined || key === undefined
    ? installedFiles(context, name)
    : { name, config, key, installed: false };
}

const directoryOf = ({ env }: PcsContext): string => placeOf(env, 'booth_config_dir', PATHS.booth);

function installedFiles(context: PcsContext, name: string): BoothFiles {
  const stem = `${directoryOf(context)}/${name}`;
  return { name, config: `${stem}.conf`, key: `${stem}.key`, installed: true };
}

/** @throws Refused */
export const boothText = ({ config }: BoothFiles): string => readBytes(config, 'Booth configuration').toString('utf8');

/** @throws Refused */
export function readBooth(files: BoothFiles): readonly BoothLine[] {
  const found = parseBooth(boothText(files));
  if (!('unexpected' in found)) return found;
  const { unexpected } = found;
  const where = files.installed ? ` '${files.config}'` : '';
  throw new Refused(`unexpected ${plural(unexpected, 'line')} in booth config${where}:\n${unexpected.join('\n')}`);
}

/** @throws Refused */
export function saveBooth({ config }: BoothFiles, lines: readonly BoothLine[]): void {
  write(config, 'Booth configuration', writeBooth(lines), 0o644);
}

/**
 * Writes a new configuration and key.
 * @throws Refused if that fails, or they already exist
 */
export function createBooth(context: PcsContext, files: BoothFiles, lines: readonly BoothLine[]): void {
  const { config, key, installed } = files;
  if (installed) {
    const directory = dirname(config);
    if (!existsSync(directory) && !isLab(context.env)) {
      throw new Refused(`Configuration directory for booth '${directory}' is missing. Is booth installed?`);
    }
    for (const [role, path] of [['Booth key', key] as const, ['Booth configuration', config] as const]) {
      if (existsSync(path)) context.reports.forceableError(`${role} file '${path}' already exists`);
    }
    context.reports.check();
  }
  write(key, 'Booth key', randomBytes(KEY_BYTES), 0o600);
  saveBooth(files, lines);
}

/**
 * @param role the file's description in errors
 * @throws Refused
 */
export function write(path: string, role: string, content: string | Uint8Array, mode: number): void {
  accessing(path, `Unable to write ${role} '${path}'`, () => {
    mkdirSync(dirname(path), { recursive: true });
    writeDurably(path, content, mode);
  });
}

/** @throws Refused if the configuration cannot be read */
export const authfileOf = (files: BoothFiles): string | undefined =>
  readBooth(files).findLast(({ key }) => key === 'authfile')?.value;

/** pcs manages only keys in booth's directory. Warns and returns false for any other key. */
export function checkKeyDirectory({ reports }: PcsContext, { config }: BoothFiles, key: string): boolean {
  if (dirname(key) === dirname(config)) return true;
  reports.warning(
    `Booth key '${key}' is outside of supported booth config directory '${dirname(config)}', ignoring the file`,
  );
  return false;
}
