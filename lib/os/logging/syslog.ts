import { loadLibc } from '../ffi/libc.js';

/** Indexed by code (RFC 5424, 6.2.1). */
export const SEVERITIES: readonly string[] = 'emerg alert crit error warning notice info debug'.split(' ');
const DAEMON = 3;
const FACILITIES: ReadonlyMap<string, number> = new Map([
  ...'kern user mail daemon auth syslog lpr news uucp cron authpriv ftp'
    .split(' ')
    .map((name, at) => [name, at] as const),
  ...Array.from({ length: 8 }, (_, at) => [`local${at}`, 16 + at] as const),
]);

/** Constants from socket(2), on Linux. */
const AF_UNIX = 1;
const SOCK_DGRAM = 2;
const SOCK_NONBLOCK = 0o4000;
const SOCK_CLOEXEC = 0o2000000;

/** @param severity one of `SEVERITIES` */
export type Syslog = (severity: string, text: string) => void;

/**
 * Logs to syslog or the journal. Unlike syslog(3), it drops a line instead of blocking, because a blocked daemon would
 * get its node fenced.
 * @param facility a name; `daemon` is used if it is unknown
 */
export function openSyslog(program: string, facility: string, socket = '/dev/log'): Syslog {
  const address = Buffer.concat([new Uint8Array(Uint16Array.of(AF_UNIX).buffer), Buffer.from(`${socket}\0`)]);
  const early: Buffer[] = [];
  let send = (line: Buffer): unknown => early.push(line);
  void loadLibc().then((libc) => {
    const fd = libc.socket(AF_UNIX, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    send = (line) => libc.sendto(fd, line, line.length, 0, address, address.length);
    for (const line of early.splice(0)) send(line);
  });
  const base = 8 * (FACILITIES.get(facility) ?? DAEMON);
  return (severity, text) => {
    send(Buffer.from(`<${base + SEVERITIES.indexOf(severity)}>${program}[${process.pid}]: ${text}`));
  };
}
