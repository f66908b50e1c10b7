/** pcs on scripts and configurations that other tools and releases wrote. */
import t, { type Test } from 'tap';
import { pcs } from '../../harness/pcs.js';
import { bench, SMALL } from '../../shell/harness.js';

async function site(t: Test, statements: readonly string[], cib = SMALL) {
  const { run, output, file, saved } = bench(t.testdir(), { cib });
  if (!(await run(...statements.map((line) => `configure ${line}`)))) throw new Error(output());
  return { file, saved, run: (line: string) => pcs(`-f ${file} ${line}`) };
}

t.test('a promotable clone is found by both generated ids', async (t) => {
  for (const [keyword, id] of Object.entries({ master: 'db-master', promotable: 'db-clone' })) {
    const { run, saved } = await site(t, []);
    for (const line of [
      `resource create db ocf:t:Db ${keyword} notify=true --force`,
      'constraint order promote db-master then start web',
      'constraint colocation add vip db-clone INFINITY',
    ]) {
      t.match(await run(line), { code: 0 }, line);
    }
    for (const name of ['clone id', 'first', 'with-rsc']) t.match(saved(), `${name}="${id}"`);
    t.match(await run('resource disable web-master'), { code: 1 });
  }
});

t.test('an export has the values in effect, and names what it omits', async (t) => {
  const { run } = await site(
    t,
    [
      'primitive db Thing params 1: a=low b=2 params 5: a=high params rule #uname eq alpha c=3',
      'clone dbs db params inherited=1 meta promotable=true meta notify=true',
      'property later: no-quorum-policy=freeze',
      'node alpha attributes rack=1 attributes room=2',
      'alert mail /bin/mail select fencing',
      'xml <alert id="blank" path="/bin/true" description=""/>',
    ],
    SMALL.replace(
      '<crm_config>',
      '$&<cluster_property_set id="agent"><nvpair id="site" name="site" value="east"/></cluster_property_set>',
    ),
  );
  for (const [command, stdout, stderr] of [
    ['resource config dbs', /a=high b=2;.*promotable=true notify=true/s, /no monitor.*of 'dbs'.*has a rule/s],
    ['property config', /stonith-enabled=false.*no-quorum-policy=freeze/s, /Omitting property 'site'/],
    ['node attribute', /alpha rack=1 room=2/, /^$/],
    ['alert config', /id=mail/, /Omitting the event selection.*Omitting the empty description of 'blank'/s],
  ] as const) {
    t.match(await run(`${command} --output-format=cmd`), { code: 0, stdout, stderr }, command);
  }
});

t.test('a file is upgraded only to the schema that the command needs', async (t) => {
  const { run, saved } = await site(t, [], SMALL.replace('pacemaker-3.9', 'pacemaker-3.5'));
  await run('constraint colocation add vip with web influence=false');
  t.match(saved(), /pacemaker-3\.6.*influence="false"/s);
});

t.test('a new ordering cycle gets a warning', async (t) => {
  const { file } = await site(t, ['order o Mandatory: vip web', 'primitive db Thing']);
  const run = (line: string) => pcs(line, { env: { CIB_file: file } });
  t.match(await run('resource group add g web vip'), { code: 0, stderr: /Warning: .*cycle/ });
  t.notMatch((await run('constraint order db then g')).stderr, /cycle/);
});
