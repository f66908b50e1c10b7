import { existsSync, readFileSync } from 'node:fs';
import { CibError } from '../../cib/result/error.js';

/** Ports that systems give out least. */
const FIRST = 20_000;
const COUNT = 10_000;
/** The states of a socket that waits for others, by the kernel's table of them (proc(5)). */
const LISTENING = { udp: '07', udp6: '07', tcp: '0A', tcp6: '0A' };

/** Ports on which somebody on this host listens, by UDP or by TCP. */
export function takenPorts(): ReadonlySet<number> {
  const ports = Object.entries(LISTENING).flatMap(([table, state]) => {
    const text = existsSync(`/proc/net/${table}`) ? readFileSync(`/proc/net/${table}`, 'latin1') : '';
    const sockets = text.matchAll(new RegExp(`: \\w+:(\\w+) \\w+:\\w+ ${state} `, 'g'));
    return [...sockets].map(([, port = '']) => Number.parseInt(port, 16));
  });
  return new Set(ports);
}

/**
 * A port for a lab. Its directory says where to look first, so that labs which start at the same moment choose apart.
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
