import { join } from 'node:path';
import t from 'tap';
import { toolOffer } from '../../../completions/candidates.js';
import { allOptions } from '../../../lib/command/help.js';
import type { OptionTable, ValueKind } from '../../../lib/os/arguments/option.js';
import { crmOffer } from '../../../shell/complete/command-line.js';
import { reply } from '../../../shell/complete/outer-shell.js';
import { OPTIONS } from '../../../shell/options.js';
import { TOOLS } from '../../../tools/registry.js';
import { completionHome } from '../../completions/home.js';

const env = completionHome(t.testdir());

async function offered(line: string): Promise<string[]> {
  const [name = ''] = line.replace(/^\w+=\S* /, '').split(' ');
  const offer = name === 'crm' ? await crmOffer(line, env, () => new Date(0)) : await toolOffer(name, line, env);
  return reply(offer, line, 'fish').match(/^[^\t\n]+/gm) ?? [];
}

const LINES: Readonly<Record<string, readonly string[]>> = {
  'crm -c ': ['draft'],
  'crm -wc draft conf': ['configure'],
  'crm --cib=draft resource stop dr': ['drafted'],
  'crm -c live resource stop dr': [],
  'crm -c nosuch resource stop ': [],
  'crm -- resource sto': ['stop'],
  'crm resource stop -w': ['-w'],
  'crm -o j': ['json'],
  'crm -o core.wait=y': ['core.wait=yes'],
  'crm -f ~/': ['~/cib.xml', '~/fence/', '~/my dir/', '~/ocf/', '~/shadow.draft'],
  'X=1 crm --wa': ['--wait'],
  'crm_resource -r': ['-r'],
  'crm_resource -rw': ['-rweb'],
  'crm_resource --resource=w': ['--resource=web'],
  'crm_resource -r web -g ': ['colour', 'size'],
  'crm_resource -r web --meta -g target': ['target-role'],
  'crm_resource -r nosuch -g ': [],
  'crm_resource -x ~/shadow.draft -r dr': ['drafted'],
  'crm_resource --nosuch -r ': [],
  'stonith_admin --query ': ['power'],
};

t.test('lines', async (t) => {
  for (const [line, words] of Object.entries(LINES)) t.same(await offered(line), words, line);
});

/** For each kind of value, the start of one that exists, and that value. */
const SAMPLES: Readonly<Record<ValueKind, readonly [string, string] | undefined>> = {
  file: [join(env.HOME, 'ci'), env.CIB_file],
  directory: [join(env.HOME, 'o'), `${env.OCF_ROOT}/`],
  node: ['', 'ann'],
  resource: ['', 'web'],
  device: ['', 'power'],
  ticket: ['', 'tick'],
  attribute: ['', 'colour'],
  parameter: undefined,
  rule: ['', 'night'],
  set: ['', 'web-set'],
  nvpair: ['', 'web-colour'],
  operation: ['', 'monitor'],
  agent: ['ocf:test:', 'ocf:test:Web'],
  class: ['', 'ocf'],
  provider: ['', 'test'],
  type: ['', 'Web'],
  'fence-agent': ['', 'fence_test'],
  shadow: ['', 'draft'],
  schema: ['', 'pacemaker-3.9'],
  section: ['', 'resources'],
  xpath: ['//prim', '//primitive'],
  date: undefined,
  text: undefined,
};

const tables: [string, OptionTable][] = [['crm', OPTIONS]];
for (const [name, load] of Object.entries(TOOLS)) tables.push([name, allOptions(await load())]);

for (const [program, table] of tables) {
  t.test(`every option of ${program}`, async (t) => {
    const listed = Object.entries(table).filter(([, { hidden, deprecated }]) => !hidden && !deprecated);
    const names = listed.map(([name]) => `--${name}`);
    const missing: string[] = [];
    const expect = async (rest: string, word: string) => {
      if (!(await offered(`${program} ${rest}`)).includes(word)) missing.push(`${word} after ${rest}`);
    };
    for (const [name, { kind, short, values, complete = 'text' }] of listed) {
      const [start, value] = values ? ['', values[0]] : (SAMPLES[complete] ?? []);
      // In stonith_admin, -h is --history rather than --help.
      const ownsShort = short && listed.findLast(([, spec]) => spec.short === short)?.[0] === name;
      for (const option of [`--${name}`, ...(ownsShort ? [`-${short}`] : [])]) {
        t.same(await offered(`${program} ${option}${kind === 'value' ? ' x' : ''} --`), names, option);
        if (value !== undefined) await expect(`${option} ${start}`, value);
      }
      if (value !== undefined) await expect(`--${name}=${start}`, `--${name}=${value}`);
    }
    t.same(missing, []);
  });
}
