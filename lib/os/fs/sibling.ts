import { basename, dirname, join } from 'node:path';

const MAX_NAME_BYTES = 255;

/** The path `.NAME.SUFFIX` in a file's directory. NAME is shortened if the result would be too long. */
export function hiddenSibling(path: string, suffix: string): string {
  const characters = [...basename(path)];
  const name = (): string => `.${characters.join('')}.${suffix}`;
  while (Buffer.byteLength(name()) > MAX_NAME_BYTES) characters.pop();
  return join(dirname(path), name());
}
