import { writeFileSync } from 'node:fs';
import t from 'tap';
import { crmMon } from '../../tools/crm_mon/main.js';
import { crmResource } from '../../tools/crm_resource/main.js';
import { crmSimulate } from '../../tools/crm_simulate/main.js';
import { crmTicket } from '../../tools/crm_ticket/main.js';
import { crmVerify } from '../../tools/crm_verify.js';
import { cibWith, type Sections } from '../harness/cib.js';
import { CibFile } from '../harness/cib-file.js';
import { invoke } from '../harness/invoke.js';

const option = (name: string, value: string, rest = '') =>
  `<cluster_property_set id="o"><nvpair id="o-${name}" name="${name}" value="${value}"/>${rest}</cluster_property_set>`;
const verify = (sections: Sections, ...args: string[]) => invoke(crmVerify, ['-X', cibWith(sections), ...args]);
const plain = (text: string) => text.replace(/^\(\w+\) \t.*\n/gm, '');

const NO_FENCING = { crm_config: option('fencing-enabled', 'false') };
const unit =
  '<clone id="c"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes><primitive id="u" class="systemd" type="x"/></clone>';

t.test('messages and exit statuses', async (t) => {
  const cases: [Sections, string, number, string][] = [
    [NO_FENCING, '-V', 0, ''],
    [{ ...NO_FENCING, resources: unit }, '', 78, 'Configuration invalid (-V may provide more detail)\n'],
    [
      { ...NO_FENCING, resources: unit },
      '-V',
      78,
      "error: Resource u:0 is of type systemd and therefore cannot be used as a promotable clone resource\nerror: Ignoring <clone> resource 'c' because configuration is invalid\nerror: CIB did not pass schema validation\nConfiguration invalid\n",
    ],
    [{ ...NO_FENCING, resources: unit }, '-q', 78, ''],
    [{ crm_config: option('stonith-enabled', 'false') }, '-VV', 0, ''],
    [
      { crm_config: option('fencing-enabled', 'false', '<nvpair id="p" name="concurrent-fencing" value="false"/>') },
      '-V',
      78,
      'warning: Support for the concurrent-fencing cluster property is deprecated and will be removed (and behave as true) in a future release.\nConfiguration may need attention\n',
    ],
  ];
  for (const [sections, args, code, stderr] of cases) {
    const ran = await verify(sections, ...args.split(' ').filter(Boolean));
    t.same({ ...ran, stderr: plain(ran.stderr) }, { code, stdout: '', stderr }, args);
  }
});

t.test('XML output has all findings at any verbosity', async (t) => {
  const { code, stdout } = await verify({ ...NO_FENCING, resources: unit }, '--output-as=xml', '-q');
  t.equal(code, 78);
  t.equal(stdout.match(/<error>/g)?.length, 3);
  t.match(stdout, "<error>error: Ignoring &lt;clone&gt; resource 'c' because configuration is invalid</error>");
});

t.test('input that is not a CIB', async (t) => {
  const { code, stderr } = await invoke(crmVerify, ['-X', '<a/>']);
  t.same(
    { code, stderr: stderr.split('\n')[0] },
    { code: 78, stderr: 'Input is not a CIB (outermost element is a not cib)' },
  );
});

t.test('planned actions are logged according to the verbosity', async (t) => {
  const sections = {
    crm_config: option('fencing-enabled', 'false', '<nvpair id="q" name="no-quorum-policy" value="ignore"/>'),
    nodes: '<node id="1" uname="n1"/>',
    resources: '<primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>',
    status: '<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>',
  };
  const action = '(log_list_item) \tnotice: Actions: Start      db      (    n1 )\n';
  const told = async (args: string) => (await verify(sections, args)).stderr.includes(action);
  t.equal(await told('-VVV'), true);
  t.equal(await told('-VV'), false);
  t.equal(await told('-qVVV'), false, 'each -q takes back a -V');
});

t.test('settings that a schema upgrade drops cause a warning', async (t) => {
  const old = (resources: string) => cibWith({ ...NO_FENCING, resources }).replace('pacemaker-4.0', 'pacemaker-3.9');
  const dropped = 'WARNING: Dropping resource n because nagios resources are no longer supported\n';
  const nagios = '<primitive id="n" class="nagios" type="check_ssh"/>';
  t.match(await invoke(crmVerify, ['-X', old(nagios)]), {
    code: 78,
    stderr: `${dropped}Configuration may need attention (-V may provide more detail)\n`,
  });
  t.match(await invoke(crmVerify, ['-X', old(`<group id="g">${nagios}</group>`)]), {
    code: 0,
    stderr: 'INFO: Dropping group g because it would become empty\n',
  });
  const cib = new CibFile({});
  t.teardown(() => cib.remove());
  writeFileSync(cib.path, old(nagios));
  for (const [command, line] of [
    [crmMon, '-1'],
    [crmResource, '-L'],
    [crmSimulate, '-L'],
    [crmTicket, '-L'],
  ] as const) {
    t.match((await cib.run(command, line)).stderr, dropped, command.name);
  }
});

t.test('legacy role names and invalid timeouts', async (t) => {
  const clone = (inside: string) =>
    `<clone id="c"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes><primitive id="a" class="ocf" provider="pacemaker" type="Stateful"><operations>${inside}</operations></primitive></clone>`;
  const state = '<node_state id="1" uname="n" in_ccm="true" crmd="online" join="member" expected="member"/>';
  const nodes = '<node id="1" uname="n"/>';
  const master = 'warning: Support for the Master role is deprecated';
  const slave = 'warning: Support for the Slave role is deprecated';
  const cases: [Sections, string][] = [
    [{ constraints: '<rsc_location id="l" rsc="c" role="Master" score="1" node="n"/>' }, master],
    [{ constraints: '<rsc_location id="l" rsc="c" role="Slave" score="1" node="n"/>' }, slave],
    [{ constraints: '<rsc_ticket id="t" rsc="c" rsc-role="Master" ticket="T"/>' }, master],
    [{ resources: clone('<op id="x" name="monitor" interval="10s" role="Slave"/>') }, slave],
    [
      { resources: clone('<op id="x" name="start" interval="0" timeout="20x"/>') },
      "'20x' is not a valid time duration",
    ],
    [{ resources: clone('<op id="x" name="start" interval="0" timeout="PT20S"/>') }, "'PT20S' is not a valid time"],
  ];
  for (const [sections, expected] of cases) {
    const cib = cibWith({ ...NO_FENCING, nodes, status: state, resources: clone(''), ...sections });
    const { stderr } = await invoke(crmVerify, ['-VV', '-X', cib.replace('pacemaker-4.0', 'pacemaker-3.9')]);
    t.match(stderr, expected, expected);
  }
});

t.test('--xml-pipe checks standard input', async (t) => {
  const stdin = cibWith({ crm_config: option('fencing-enabled', 'false') });
  t.match(await invoke(crmVerify, ['--xml-pipe'], { stdin }), { code: 0 });
  t.match(await invoke(crmVerify, ['--xml-pipe'], { stdin: '<a/>' }), { code: 78 });
});
