/** Interrupts each change of a secret at every step. */
import { spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { removeCommand, type SecretCommand, setCommand, unpackCommand } from '../../../../lib/agents/secret-changes.js';
import { SecretStore } from '../../../../lib/agents/secrets.js';
import { readIfReadable } from '../../../../lib/os/fs/read.js';
import { yieldToEventLoop } from '../../../../lib/os/processes/process.js';

t.setTimeout(900_000);
const top = t.testdir();
const storeNamed = (name: string): SecretStore => new SecretStore(join(top, name));
const before = storeNamed('before');
const source = storeNamed('source');
const store = storeNamed('a node');
const { directory } = store;
for (const each of [before, source]) each.set('db', 'user', 'same');
before.set('db', 'key', 'old');
before.set('gone', 'key', 'old');
source.set('db', 'key', 'new');
symlinkSync('db', join(source.directory, 'db:0'));

const CRASHED = 99;

/** Runs a command, which exits instead of making its change number `step`. */
function run({ args: [, script, ...words], input }: SecretCommand, step = -1): number | null {
  const counter = `'${top}/steps'`;
  const crashes = ['mkdir', 'cp', 'ln', 'mv', 'rm', 'tar', 'head', 'tail', 'cat'].map(
    (name) => `${name}() { read n < ${counter}; [ $n != ${step} ] || exit ${CRASHED}
      echo $((n + 1)) 1<> ${counter}; command ${name} "$@"; }`,
  );
  const text = [`echo 0 > ${counter}; sync() { :; }`, ...crashes, script].join('\n');
  return spawnSync('sh', ['-c', text, ...words], { input }).status;
}

function reset(): void {
  rmSync(directory, { recursive: true, force: true });
  cpSync(before.directory, directory, { recursive: true });
}

/** Reads each file once, like Pacemaker. */
function readOnce(name: string): string {
  const checksum = readIfReadable(`${store.fileOf('db', name)}.sign`)?.trimEnd();
  if (checksum === undefined) return 'absent';
  const value = readFileSync(store.fileOf('db', name), 'utf8').trimEnd();
  return createHash('md5').update(value).digest('hex') === checksum ? value : 'mixed';
}

const listing = (path: string): string[] =>
  spawnSync('find', [path, '-printf', '%P %y %m\n'], { encoding: 'utf8' }).stdout.split('\n').sort();

const set = setCommand(directory, 'db', 'key', 'new');
const sync = unpackCommand(directory, source.pack());

for (const [title, command, name, states] of [
  ['set', set, 'key', ['old', 'new']],
  ['a first set', setCommand(directory, 'db', 'pin', 'new'), 'pin', ['absent', 'new']],
  ['sync', sync, 'key', ['old', 'new']],
  ['delete', removeCommand(directory, 'db', 'key'), 'key', ['old', 'absent']],
] as const)
  t.test(`${title} switches once, and can be repeated after a crash at any step`, async (t) => {
    reset();
    t.equal(run(command), 0);
    const complete = listing(directory);
    t.notMatch(complete.join(), /\.changing|\.incoming/);
    if (command === sync) t.same(complete, listing(source.directory));
    const seen: string[] = [];
    for (let step = 0, status: number | null = CRASHED; status === CRASHED; step++) {
      reset();
      status = run(command, step);
      const state = readOnce(name);
      if (state !== seen.at(-1)) seen.push(state);
      t.same([store.verify('db', name).value ?? 'absent', readOnce('user')], [state, 'same'], `step ${step}`);
      t.same([run(command), readOnce(name), listing(directory)], [0, states[1], complete], `repeated after ${step}`);
    }
    t.same(seen, states);
  });

t.test('incomplete input changes nothing', async (t) => {
  reset();
  for (const { args, input } of [set, sync])
    for (const end of [0, -2]) t.same([run({ args, input: input.slice(0, end) }), readOnce('key')], [1, 'old']);
});

t.test('a reader beside concurrent writers always gets a value', async (t) => {
  reset();
  const statuses: number[] = [];
  const values = [...'abcdefgh'];
  for (const value of values) {
    const { args, input } = setCommand(directory, 'db', 'key', value);
    const child = spawn('sh', args);
    child.stdin.end(input);
    void once(child, 'exit').then(([status]) => statuses.push(status));
  }
  const seen = new Set<string | undefined>();
  for (; statuses.length < values.length; await yieldToEventLoop()) seen.add(store.verify('db', 'key').value);
  t.same([new Set(statuses), seen.has(undefined)], [new Set([0]), false]);
});
