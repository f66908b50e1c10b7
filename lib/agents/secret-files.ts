/** A node's secrets in Pacemaker's layout: a directory per resource, with a value and an MD5 file per parameter. */
import { lstat, mkdir, readdir, readFile, rmdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { md5 } from '../../cib/digest/md5.js';
import type { StoredSecret } from '../../cib/operations/request.js';
import { CibError } from '../../cib/result/error.js';
import { clusterNode } from '../os/cluster-node.js';
import type { Environment } from '../os/environment.js';
import { replaceFile, systemFiles } from '../os/fs/files.js';
import { readIfReadable } from '../os/fs/read.js';
import { secretsDirectory } from './secret-values.js';

const SIGNATURE = '.sign';
/** The subdirectory for the values that an import or a restore has replaced. */
export const REPLACED = '.replaced';

const checksumOf = (value: string): string => md5().update(value).digest('hex');

/** Pacemaker ignores trailing ASCII white space. */
const trimmed = (text: string | undefined): string | undefined => text?.replace(/(?<![ \t-\r])[ \t-\r]+$/, '');

/** How to store a secret before its resource is in the CIB. */
export const storeAdvice = (resource: string, parameter: string): string =>
  `first run \`cibsecret --no-cib set ${resource} ${parameter}\``;

export const isFileName = (name: string): boolean =>
  name !== '.' && name !== '..' && /^[^/\0]+$/.test(name) && Buffer.byteLength(name) <= 240;

export function whyNotStorable(resource: string, name: string, value: string): CibError | undefined {
  if (!isFileName(resource) || !isFileName(name) || name.endsWith(SIGNATURE))
    return new CibError('EINVAL', 'Invalid resource or parameter: its name must be usable as a file name');
  if (value === value.trimEnd() && !value.includes('\0')) return undefined;
  const problem = 'it must not end in white space, or contain a null character';
  return new CibError('EINVAL', `Invalid secret for ${resource} parameter ${name}: ${problem}`);
}

export interface SecretReading {
  /** Set if it matches the checksum. */
  readonly value?: string;
  /** The stored text, even if it fails the checksum. */
  readonly text: string | undefined;
  readonly checksum: string | undefined;
}

function readingOf(stored: string | undefined, signature: string | undefined): SecretReading {
  const text = trimmed(stored);
  const checksum = trimmed(signature);
  return text !== undefined && checksumOf(text) === checksum ? { value: text, text, checksum } : { text, checksum };
}

/** A path that does not exist, or has the other type, holds no secret. */
function ignoringAbsence(error: NodeJS.ErrnoException): undefined {
  if (!['ENOENT', 'ENOTDIR', 'EISDIR'].includes(error.code ?? '')) throw error;
}

const list = async (directory: string): Promise<string[]> => (await readdir(directory).catch(ignoringAbsence)) ?? [];
const readText = (file: string): Promise<string | undefined> => readFile(file, 'utf8').catch(ignoringAbsence);

export class SecretFiles {
  private readonly files = systemFiles();

  constructor(readonly directory: string) {}

  static of(env: Environment): SecretFiles {
    return new SecretFiles(secretsDirectory(env));
  }

  /** @returns undefined if the caller cannot look */
  has(resource: string, name: string): boolean | undefined {
    try {
      return clusterNode.stat(join(this.directory, resource, name)) !== undefined;
    } catch {
      return undefined;
    }
  }

  /** A file that the caller may not read counts as missing. */
  read(resource: string, name: string): SecretReading {
    const file = join(this.directory, resource, name);
    return readingOf(readIfReadable(file), readIfReadable(file + SIGNATURE));
  }

  /**
   * Omits the values that fail their checksums.
   * @throws system errors
   */
  async readAll(): Promise<StoredSecret[]> {
    const secrets: StoredSecret[] = [];
    for (const { resource, name, file } of await this.signed()) {
      const { value } = readingOf(await readText(file), await readText(file + SIGNATURE));
      if (value !== undefined) secrets.push({ resource, name, value, time: 0 });
    }
    return secrets;
  }

  /**
   * Also deletes all other secrets, but no other file.
   * @throws system errors
   */
  async writeAll(secrets: readonly StoredSecret[]): Promise<void> {
    for (const { resource, name, value } of secrets) await this.write(resource, name, value);
    for (const { resource, name } of await this.signed())
      if (!secrets.some((each) => each.resource === resource && each.name === name)) await this.remove(resource, name);
  }

  /**
   * Copies the values that are not among `secrets` into a hidden directory.
   * @returns that directory, if there were any
   * @throws system errors
   */
  async setAside(secrets: readonly StoredSecret[]): Promise<string | undefined> {
    const { aside } = this;
    const keyOf = ({ resource, name, value }: StoredSecret): string => `${resource}/${name}/${value}`;
    const kept = new Set(secrets.map(keyOf));
    const others = (await this.readAll()).filter((secret) => !kept.has(keyOf(secret)));
    for (const { resource, name, value } of others) await aside.write(resource, name, value);
    return others.length > 0 ? aside.directory : undefined;
  }

  /**
   * Deletes the value that `setAside` has kept of this secret.
   * @throws system errors
   */
  async removeReplaced(resource: string, name: string): Promise<void> {
    const { aside } = this;
    if (!isFileName(resource) || !isFileName(name)) return;
    await aside.remove(resource, name);
    await rmdir(aside.directory).catch(() => {});
  }

  private get aside(): SecretFiles {
    return new SecretFiles(join(this.directory, REPLACED));
  }

  /** @throws system errors */
  async write(resource: string, name: string, value: string): Promise<void> {
    const directory = join(this.directory, resource);
    const file = join(directory, name);
    if (readingOf(await readText(file), await readText(file + SIGNATURE)).value === value) return;
    await this.refuseLinks(directory);
    await mkdir(directory, { recursive: true, mode: 0o700 });
    // The checksum comes first, so that `writeAll` finds every value.
    await replaceFile(this.files, file + SIGNATURE, [Buffer.from(`${checksumOf(value)}\n`)]);
    await replaceFile(this.files, file, [Buffer.from(`${value}\n`)]);
    for (const each of [directory, this.directory]) await this.files.syncDirectory(each);
  }

  /** @throws system errors */
  async remove(resource: string, name: string): Promise<void> {
    const directory = join(this.directory, resource);
    await this.refuseLinks(directory);
    for (const suffix of ['', '.new', SIGNATURE]) await this.files.remove(join(directory, name + suffix));
    // It stays if it has other secrets.
    await rmdir(directory).catch(() => {});
  }

  /** hacluster owns these directories, and root also writes there. */
  private async refuseLinks(directory: string): Promise<void> {
    for (const path of [dirname(this.directory), this.directory, directory]) {
      const status = await lstat(path).catch(ignoringAbsence);
      if (status?.isSymbolicLink() && status.uid !== 0 && status.uid !== process.getuid?.())
        throw Object.assign(new Error(`${path} is another user's symbolic link`), { code: 'ELOOP' });
    }
  }

  private async signed(): Promise<{ resource: string; name: string; file: string }[]> {
    const found = [];
    for (const resource of await list(this.directory)) {
      const names = resource.startsWith('.') ? [] : await list(join(this.directory, resource));
      for (const signature of names.filter((name) => name.endsWith(SIGNATURE))) {
        const name = signature.slice(0, -SIGNATURE.length);
        found.push({ resource, name, file: join(this.directory, resource, name) });
      }
    }
    return found;
  }
}
