/** The files that hold the values of the secrets, one for each set that the journal may name. */
import type { StoredSecret } from '../../cib/operations/request.js';
import { type Files, replaceFile } from '../os/fs/files.js';
import { tryParseJson } from '../os/json.js';
import { fits } from '../shape/check.js';
import { flag, listOf, maybe, number, object, objectFor, text } from '../shape/shape.js';
import { checksum } from './checksum.js';

/** All secrets of a cluster at one revision. */
export interface SecretSet {
  /** It does not depend on the values. */
  readonly id: string;
  readonly secrets: readonly StoredSecret[];
}

export const STORED_SECRETS = listOf(
  objectFor<StoredSecret>({ resource: text(), name: text(), value: text(), time: number(), wasUsed: maybe(flag()) }),
);

const FILE = object({ checksum: number(), secrets: STORED_SECRETS });

export const secretSetName = (id: string): string => `secrets-${id}`;

/** The id of the file with the values that merges have dropped. No revision names it. */
export const DROPPED_SECRETS = 'dropped';

/** Includes the temporary file of an interrupted write. */
export const isSecretSetName = (name: string): boolean => name.startsWith(secretSetName(''));

const checksumOf = (secrets: readonly StoredSecret[]): number => checksum(Buffer.from(JSON.stringify(secrets)));

export async function writeSecretSet(files: Files, directory: string, { id, secrets }: SecretSet): Promise<void> {
  const content = `${JSON.stringify({ checksum: checksumOf(secrets), secrets })}\n`;
  await replaceFile(files, `${directory}/${secretSetName(id)}`, [Buffer.from(content)]);
  await files.syncDirectory(directory);
}

/** @returns undefined if the file is damaged */
export async function readSecretSet(files: Files, directory: string, id: string): Promise<SecretSet | undefined> {
  const stored = tryParseJson((await files.read(`${directory}/${secretSetName(id)}`)).toString());
  if (!fits(stored, FILE) || stored.checksum !== checksumOf(stored.secrets)) return undefined;
  return { id, secrets: stored.secrets };
}
