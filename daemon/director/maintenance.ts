import { lookupService } from 'node:dns/promises';
import { readdirSync } from 'node:fs';
import { endpoint } from '../../lib/ipvs/table.js';
import { withoutDomain } from '../../lib/os/net/host-name.js';

/**
 * Whether a file in the directory puts a server in maintenance. The file is named after the server's address, short
 * name or FQDN, optionally followed by its port.
 */
export async function isInMaintenance(directory: string, address: string, port: number): Promise<boolean> {
  const files = listFiles(directory);
  const hasFile = (name: string): boolean => files.includes(name) || files.includes(`${name}:${port}`);
  if (hasFile(endpoint(address, 0).slice(0, -2))) return true;
  // A slow name server would delay every check, so resolve only if a file name may be a host name
  const name = files.some((file) => /^[\w-]*[a-z]/i.test(file)) ? await reverseLookup(address, port) : undefined;
  return name !== undefined && [name, withoutDomain(name)].some(hasFile);
}

function listFiles(directory: string): string[] {
  try {
    return readdirSync(directory);
  } catch {
    return [];
  }
}

async function reverseLookup(address: string, port: number): Promise<string | undefined> {
  try {
    return (await lookupService(address, port)).hostname;
  } catch {
    return undefined;
  }
}
