import { existsSync, readFileSync } from 'node:fs';
import { CibError } from '../../cib/result/error.js';

/** Below the ephemeral port range. */
const FIRST = 20_000;
const COUNT = 10_000;
/** The state of a listening socket in each table of /proc/net (proc(5)). */
const LISTENING = { udp: '07', udp6: '07', tcp: '0A', tcp6: '0A' };

/** The listening UDP and TCP ports of this host. */
export function takenPorts(): ReadonlySet<number> {
  const ports = Object.entries(LISTENING).flatMap(([table, state]) => {
    const text = existsSync(`/proc/net/${table}`) ? readFileSync(`/proc/net/${table}`, 'latin1') : '';
    const sockets = text.matchAll(new RegExp(`: \\w+:(\\w+) \\w+:\\w+ ${state} `, 'g'));
    return [...sockets].map(([, port = '']) => Number.parseInt(port, 16));
  });
  return new Set(ports);
}

/**
 * The search starts at a hash of the directory, so that labs which start together choose different ports.
 * @throws CibError `EBUSY` if all are taken
 */
export function freePort(directory: string, taken = takenPorts()): number {
  let sum = 0;
  for (const character of directory) sum = (sum * 31 + character.charCodeAt(0)) % COUNT;
  for (let step = 0; step < COUNT; step++) {
    const port = FIRST + ((sum + step) % COUNT);
    if (!taken.has(port)) return port;
  }
  throw new CibError('EBUSY', `no free port for the lab between ${FIRST} and ${FIRST + COUNT - 1}`);
}
