/** Where a loaded file lies, as the journal records it. */

import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Environment } from '../../os/environment.js';
import { hostNameOf } from '../../os/lab.js';

/** The journal limits the length of a note. */
const MAX_PATH_LENGTH = 140;
const MAX_HOST_LENGTH = 64;

function isPipe(path: string): boolean {
  try {
    // A descriptor's path is the same for all input, even if that is a regular file.
    return /^\/(?:dev\/(?:stdin$|fd\/)|proc\/)/.test(path) || statSync(path).isFIFO();
  } catch {
    return false;
  }
}

/** A web address can have a password before its host, and a token in its query. */
const withoutCredentials = (url: string): string => url.replace(/\/\/.*@|[?#].*/gs, '/');

/** `NODE:PATH`; undefined for a pipe, or standard input. */
export function placeOfFile(env: Environment, file: string): string | undefined {
  const path = /^https?:\/\//.test(file) ? withoutCredentials(file) : resolve(file);
  if (file === '-' || isPipe(path)) return undefined;
  const end = path.length > MAX_PATH_LENGTH ? `/...${path.slice(-MAX_PATH_LENGTH)}` : path;
  return `${hostNameOf(env).slice(0, MAX_HOST_LENGTH)}:${end.replace(/\p{C}/gu, '?')}`;
}
