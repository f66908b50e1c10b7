/** The hidden prompt for a secret, on a pseudo-terminal. */
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { SecretFiles } from '../../../lib/agents/secret-files.js';
import { built, CRM, MAIN } from '../../harness/crm.js';
import { haveTerminals, NO_TERMINALS, Terminal } from '../../harness/pty.js';
import { startSite } from '../lib/editing/shadow/site.js';

const skip = !haveTerminals() && NO_TERMINALS;
const QUESTION = 'Value of password for db: ';
const SET = ['--no-cib', 'set', 'db', 'password'];

function open(t: Test, program: readonly string[], more: Record<string, string> = {}) {
  const cwd = t.testdir();
  const env = { PATH: process.env['PATH'] ?? '', HOME: cwd, PCMK_secrets_dir: join(cwd, 'secrets'), ...more };
  const terminal = new Terminal(program, { env, cwd });
  t.teardown(() => terminal.close());
  return { terminal, stored: () => SecretFiles.of(env).read('db', 'password').value };
}

const PROGRAMS = { 'the executable': built('cibsecret'), 'Node.js': [process.execPath, MAIN, 'cibsecret'] };

for (const [runtime, program] of Object.entries(PROGRAMS)) {
  t.test(`a secret is edited unseen on ${runtime}`, { skip }, async (t) => {
    const { terminal, stored } = open(t, [...program, ...SET], { TERM: 'dumb' });
    await terminal.shows(QUESTION);
    terminal.type('mistake\x15Exämple 4é\x7f3\r');
    t.equal(await terminal.ended, 0);
    t.equal(stored(), 'Exämple 43');
    t.equal(terminal.raw.trim(), QUESTION.trim());
  });
}

for (const [name, keys] of Object.entries({ 'Ctrl-C': 'part\x03', 'Ctrl-D': '\x04', 'Enter alone': '\r' })) {
  t.test(`${name} stores nothing`, { skip }, async (t) => {
    const { terminal, stored } = open(t, [...built('cibsecret'), ...SET]);
    await terminal.shows(QUESTION);
    terminal.type(keys);
    t.equal(await terminal.ended, 1);
    t.match(terminal.raw, 'No value was entered');
    t.equal(stored(), undefined);
  });
}

for (const [runtime, program] of Object.entries(PROGRAMS)) {
  t.test(`several pasted lines are refused on ${runtime}`, { skip }, async (t) => {
    const { terminal, stored } = open(t, [...program, ...SET]);
    await terminal.shows(QUESTION);
    terminal.type('-----BEGIN KEY-----\rExample');
    t.not(await terminal.ended, 0);
    t.match(terminal.raw, 'takes one line');
    t.equal(stored(), undefined);
  });
}

t.test('a pipe is read whole, without a prompt', { skip }, async (t) => {
  const line = `printf 'one\\ntwo\\n' | ${[...built('cibsecret'), ...SET].join(' ')}`;
  const { terminal, stored } = open(t, ['/bin/sh', '-c', line]);
  t.equal(await terminal.ended, 0);
  t.equal(terminal.raw, '');
  t.equal(stored(), 'one\ntwo');
});

t.test('an empty pipe stores nothing', { skip }, async (t) => {
  const { terminal, stored } = open(t, ['/bin/sh', '-c', `true | ${[...built('cibsecret'), ...SET].join(' ')}`]);
  t.equal(await terminal.ended, 1);
  t.equal(stored(), undefined);
});

t.test('crm asks for a missing value', { skip }, async (t) => {
  const { crm, env, refused } = await startSite(t);
  await crm('configure property stonith-enabled=false');
  await crm('configure primitive db lsb:db');
  const line = 'resource secret db set password';
  const stored = async (): Promise<string> => (await crm('resource secret db show password')).trim();
  t.match(await refused(line), 'Missing value', 'not without a terminal');

  await t.test('in a single command', async (t) => {
    const { terminal } = open(t, [...CRM, ...line.split(' ')], env);
    await terminal.shows(QUESTION);
    terminal.type('-a\\b"\r');
    t.equal(await terminal.ended, 0);
    t.equal(await stored(), '-a\\b"');
    t.match(await crm('cib show xml live db'), 'lrm://');
  });

  await t.test('at the prompt, whose editor does not get the keys', async (t) => {
    const { terminal } = open(t, CRM, env);
    await terminal.shows(/# $/);
    await terminal.dialogue([`${line}\r`, QUESTION], ['Example1\x03', /No value was entered.*# $/s]);
    await terminal.dialogue(
      [`${line}\r`, QUESTION],
      ['Example2\r', /# $/],
      ['configure show db\r', /primitive db.*# $/s],
    );
    terminal.type('quit\r');
    t.equal(await terminal.ended, 0);
    t.equal(await stored(), 'Example2');
    t.notMatch(terminal.raw, 'Example');
  });
});
