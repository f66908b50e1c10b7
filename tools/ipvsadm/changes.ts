/** Parses and validates table changes from user input, which may contain host and service names. */
import { isIP } from 'node:net';
import { CibError } from '../../cib/result/error.js';
import { changeOf, readOptions } from '../../lib/ipvs/commands.js';
import { systemNames } from '../../lib/ipvs/names.js';
import { type TableChange, validateServer, validateService } from '../../lib/ipvs/table.js';
import { Args } from '../../lib/os/arguments/parse.js';

const ENDPOINTS: ReadonlySet<string> = new Set(['tcp-service', 'udp-service', 'sctp-service', 'real-server']);

/** Replace host and service names with addresses and port numbers. */
export async function resolveNames({ given, positional }: Args): Promise<Args> {
  const options = given.map(async ({ name, value }) => {
    const [, host, port] = /^(\[.*\]|[^:]+)(?::([\w-]+))?$/.exec(value ?? '') ?? [];
    if (!ENDPOINTS.has(name) || host === undefined) return { name, value };
    const address = /^\[|^[\d.]+$/.test(host) ? host : ((await systemNames.address(host, 4)) ?? host);
    if (port === undefined) return { name, value: address };
    return { name, value: `${address}:${/^\d+$/.test(port) ? port : (systemNames.port(port) ?? port)}` };
  });
  return new Args(await Promise.all(options), positional);
}

/** @throws CibError `EINVAL` */
export async function readChange(args: Args): Promise<TableChange> {
  const change = changeOf(await resolveNames(args));
  if (change.kind === 'add-service' || change.kind === 'edit-service') validateService(change.service);
  if (change.kind === 'add-server' || change.kind === 'edit-server') {
    const { service, server } = change;
    validateServer(server);
    if (isIP(server.address) !== service.family)
      throw new CibError('EINVAL', `invalid real server ${server.address}: expected an IPv${service.family} address`);
  }
  return change;
}

/**
 * Parse one command per line.
 * @throws CibError `EINVAL` with the line number
 */
export async function readChanges(text: string): Promise<TableChange[]> {
  const changes: TableChange[] = [];
  for (const [index, line] of text.split('\n').entries()) {
    const words = line.replace(/^\s*ipvsadm\s|#.*/g, '').match(/\S+/g);
    try {
      if (words) changes.push(await readChange(readOptions(words)));
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      throw new CibError(error.code, error.message, { line: index + 1, file: 'standard input' });
    }
  }
  return changes;
}
