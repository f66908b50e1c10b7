import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setLocalZone } from '../../../cib/time/local.js';
import { parsePosixZone, parseZoneFile, type Zone } from '../../../cib/time/zone.js';

/** Makes local times use the system's time zone. Every program calls this at start-up. */
export const useSystemZone = (): void => setLocalZone(() => readLocalZone(process.env));

/**
 * The local time zone as the C library finds it (tzset(3)): TZ names a file of zoneinfo or describes
 * the zone; without TZ it is that of /etc/localtime. Undefined if TZ names a zone that has no file here.
 */
export function readLocalZone({ TZ, TZDIR = '/usr/share/zoneinfo' }: NodeJS.ProcessEnv): Zone | undefined {
  if (TZ === undefined) return readZone('/etc/localtime') ?? UTC;
  const name = TZ.replace(/^:/, '');
  if (name === '') return UTC;
  return readZone(name.startsWith('/') ? name : join(TZDIR, name)) ?? parsePosixZone(name);
}

const UTC: Zone = () => 0;

function readZone(path: string): Zone | undefined {
  try {
    return parseZoneFile(readFileSync(path));
  } catch {
    return undefined;
  }
}
