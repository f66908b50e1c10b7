import { spawnSync } from 'node:child_process';
import t from 'tap';
import { generatedFiles, shellFiles } from '../../../completions/main.js';
import { troff } from '../../../completions/troff.js';
import { isLevel } from '../../../shell/level.js';
import { ROOT } from '../../../shell/levels/root/root.js';
import { NOUNS } from '../../../tools/pcs/nouns.js';
import { TOOLS } from '../../../tools/registry.js';

const files = await shellFiles();
for (const load of Object.values(TOOLS)) Object.assign(files, generatedFiles(await load()));
const page = (name: string): string => files[`man/man8/${name}.8`] ?? '';

const render = (input: string) =>
  spawnSync('man', ['--warnings', '-E', 'UTF-8', '-l', '-'], {
    input,
    env: { PATH: process.env['PATH'], LC_ALL: 'C.UTF-8', MANWIDTH: '80' },
    encoding: 'utf8',
  });
// Minimal images replace man with a stub that renders nothing.
const skip = !render('.TH PROBE 8\nprobe\n').stdout?.includes('PROBE(8)') && 'needs man';

t.test('crm(8) describes each level and command once', async (t) => {
  for (const { name } of ROOT.entries.filter(isLevel)) t.match(page('crm'), `\n.SS crm ${name}\n`);
  for (const command of ['crm node standby', 'crm corosync link add', 'crm cib commit', 'quit'])
    t.equal(page('crm').match(new RegExp(`^\\.ft B\n${command}\\s`, 'gm'))?.length, 1, command);
  t.notMatch(page('crm'), 'crm configure cib commit');
  t.notMatch(page('crm'), 'crm configure _', 'hidden commands are omitted');
});

t.test('pcs(8) describes each noun, and pcsd(8) its port', async (t) => {
  for (const name of Object.keys(NOUNS)) t.match(page('pcs'), `\n.ft B\npcs ${name} `);
  t.match(page('pcs'), '\npcs resource op add <');
  t.match(page('pcsd'), /PCSD_PORT.*2224/s);
});

t.test('the values of an option are listed once', async (t) => {
  t.same(
    Object.keys(TOOLS).filter((name) => /one of:.*one of:/i.test(page(name))),
    [],
  );
  t.match(page('crm_attribute'), '(one of: reboot, forever)');
});

t.test('help text is never read as a troff request', async (t) => {
  t.equal(troff(".br\n'br \\fB"), '\\&.br\n\\(aqbr \\efB');
});

t.test('man renders the pages without warnings', { skip }, async (t) => {
  for (const name of ['crm', 'pcs', 'pcsd', 'crm_resource']) {
    const { stdout, stderr } = render(page(name));
    t.equal(stderr, '', name);
    t.match(stdout, `${name.toUpperCase()}(8)`);
  }
});
