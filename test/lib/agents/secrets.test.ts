import { createHash } from 'node:crypto';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { SecretFiles, whyNotStorable } from '../../../lib/agents/secret-files.js';
import { type Purpose, SecretSource } from '../../../lib/agents/secret-source.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import type { SecretsReply } from '../../../lib/clients/cib/secrets.js';
import { Host } from '../../simulator/host.js';
import { Timeline } from '../../simulator/timeline.js';

const secret = (value: string, name = 'password') => ({ resource: 'db', name, value, time: 0 });

t.test('a secret that could not be read back is refused', async (t) => {
  for (const value of ['new ', 'new\r', 'a\0b']) t.has(whyNotStorable('db', 'password', value), { code: 'EINVAL' });
  for (const name of ['..', 'a/b', 'password.sign']) t.has(whyNotStorable('db', name, 'x'), { code: 'EINVAL' });
  t.equal(whyNotStorable('db:0', 'password', ' two\nlines'), undefined);
});

t.test('as in Pacemaker, only ASCII white space is trimmed', async (t) => {
  const checksum = createHash('md5').update('new\u00a0').digest('hex');
  const directory = t.testdir({ db: { password: 'new\u00a0 \t\r\n', 'password.sign': `${checksum}\n` } });
  t.equal(new SecretFiles(directory).read('db', 'password').value, 'new\u00a0');
});

t.test('a copy replaces the secrets, and no other file', async (t) => {
  const files = new SecretFiles(t.testdir({ db: { README: 'text' } }));
  await files.writeAll([secret('old'), secret('gone', 'pin'), secret('same', 'key'), secret('x', 'damaged')]);
  writeFileSync(join(files.directory, 'db', 'damaged'), 'other');
  const next = [secret('same', 'key'), secret('new')];
  const aside = new SecretFiles((await files.setAside(next)) ?? '');
  await files.writeAll(next);
  t.same(await files.readAll(), next);
  t.same(await aside.readAll(), [secret('old'), secret('gone', 'pin')]);
  t.ok(existsSync(join(files.directory, 'db', 'README')));
});

const CURRENT = { secrets: [secret('current')] };

/** The reply after one with the value `last`, the node's file, and what a start and a stop then get. */
const CASES: readonly (readonly [string, SecretsReply | 'hangs', string | undefined, unknown, unknown])[] = [
  ['the cluster has it', CURRENT, 'file', 'current', 'current'],
  ['it has been deleted', { secrets: [] }, undefined, undefined, 'last'],
  ['the files count', {}, 'file', 'file', 'file'],
  ['the node has missed a change under 0.8.0', { outdatedOn: ['n1'] }, 'file', undefined, undefined],
  ['the CIB manager hangs', 'hangs', 'file', 'put off', 'file'],
  ['it hangs, and there is no file', 'hangs', undefined, 'put off', 'last'],
];

for (const [name, reply, file, start, stop] of CASES)
  t.test(`an action's value if ${name}`, async (t) => {
    const timeline = new Timeline();
    let answer: SecretsReply | 'hangs' = { secrets: [secret('last')] };
    const queryText = () => (answer === 'hangs' ? new Promise(() => {}) : Promise.resolve(JSON.stringify(answer)));
    const connect = async () => ({ queryText }) as unknown as CibClient;
    const source = new SecretSource({ clock: new Host(timeline).clock, connect, readFile: () => file });
    const valueAfter = async (purpose: Purpose, milliseconds: number): Promise<unknown> => {
      let result: unknown = 'still waiting';
      void source
        .valuesOf({ resource: 'db', node: 'n1', parameters: { password: 'lrm://' }, purpose })
        .then((values) => {
          result = values ? values['password'] : 'put off';
        });
      timeline.after(milliseconds, () => {});
      await timeline.play(milliseconds);
      return result;
    };
    await valueAfter('start', 1);
    answer = reply;
    t.equal(await valueAfter('start', 31_000), start);
    t.equal(await valueAfter('other', 1100), stop);
  });
