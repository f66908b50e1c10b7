/**
 * Preloaded into crm with `--import`. It sets the clock 400 days ahead, and reports on stderr whenever crm touches
 * what belongs to a node: its files, a socket, or a program other than the shell. `NODE_DIRECTORIES` adds directories.
 */
import childProcess from 'node:child_process';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import net from 'node:net';

const AHEAD_MS = 400 * 86_400_000;
const { now } = Date;
const shifted = (): number => now() + AHEAD_MS;
globalThis.Date = new Proxy(Date, {
  construct: (target, args) => Reflect.construct(target, args.length > 0 ? args : [shifted()]),
  get: (target, name) => (name === 'now' ? shifted : Reflect.get(target, name)),
});

const NODE_PATH =
  /^\/(?:etc\/(?:corosync|pacemaker|init\.d|passwd|group|localtime|sysconfig|default)|usr\/(?:local\/)?sbin(?!\/(?:dot|less|more|vi|nano))|usr\/lib\/(?:ocf|stonith)|var\/(?:lib|log)\/pacemaker|run\/|proc\/net|.*\/systemd\/)/;
const OTHERS = process.env['NODE_DIRECTORIES']?.split(':') ?? [];
const isOfNode = (path: unknown): boolean =>
  typeof path === 'string' && (NODE_PATH.test(path) || OTHERS.some((directory) => path.startsWith(directory)));

const { writeSync } = fs;

function watch(owner: object, names: readonly string[], isForbidden: (first: unknown) => boolean): void {
  for (const name of names) {
    const watched = new Proxy(Reflect.get(owner, name), {
      apply(target, self, args) {
        if (isForbidden(args[0]))
          writeSync(2, `${new Error(`WORKSTATION: ${name} ${JSON.stringify(args[0])}`).stack}\n`);
        return Reflect.apply(target, self, args);
      },
    });
    Reflect.set(owner, name, watched);
  }
}

const CALLS = ['access', 'lstat', 'mkdir', 'open', 'readFile', 'readdir', 'realpath', 'stat', 'writeFile'];
watch(fs, [...CALLS, 'createReadStream', 'existsSync', ...CALLS.map((name) => `${name}Sync`)], isOfNode);
watch(fs.promises, CALLS, isOfNode);
watch(net.Socket.prototype, ['connect'], () => true);
watch(
  childProcess,
  ['spawn', 'spawnSync', 'execFile', 'execFileSync'],
  (file) => !/^(?:\/bin\/)?sh$/.test(String(file)),
);
syncBuiltinESMExports();
