import { lookupService } from 'node:dns/promises';
import { readdirSync } from 'node:fs';
import { endpoint } from '../../lib/ipvs/table.js';

/**
 * Whether a file in the directory withdraws a server: by its address or its name, short or whole, with
 * its port or for all of them.
 */
export async function isWithdrawn(directory: string, address: string, port: number): Promise<boolean> {
  const files = filesIn(directory);
  const isNamed = (name: string): boolean => files.includes(name) || files.includes(`${name}:${port}`);
  if (isNamed(endpoint(address, 0).slice(0, -2))) return true;
  // A slow name server would hold up every check, so it is asked only if a file may have the name of a host
  const name = files.some((file) => /^[\w-]*[a-z]/i.test(file)) ? await nameOf(address, port) : undefined;
  return name !== undefined && [name, name.replace(/\..*/s, '')].some(isNamed);
}

function filesIn(directory: string): string[] {
  try {
    return readdirSync(directory);
  } catch {
    return [];
  }
}

async function nameOf(address: string, port: number): Promise<string | undefined> {
  try {
    return (await lookupService(address, port)).hostname;
  } catch {
    return undefined;
  }
}
