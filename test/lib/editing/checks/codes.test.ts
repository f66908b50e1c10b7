/** Each code of the reference has an example that produces it. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import type { CibClient } from '../../../../lib/clients/cib/client.js';
import { documentClient } from '../../../../lib/clients/cib/document.js';
import { verify } from '../../../../lib/editing/checks/verify.js';
import { defaultChecks, FINDING_CODES, type FindingCode } from '../../../../lib/editing/checks.js';
import { update } from '../../../../lib/editing/edits.js';
import { Workspace } from '../../../../lib/editing/workspace.js';
import { parseContextFor } from '../../../../shell/syntax/context.js';
import { readText } from '../../../../shell/syntax/read.js';
import { pairs, primitive } from '../../../harness/cib.js';
import { CHECKOUT } from '../../../harness/examples.js';
import { withAgent } from '../../../shell/source/fixtures.js';
import { cibOf } from '../../scheduler/placed.js';

/** @returns JSON with the findings */
type Example = (directory: string) => Promise<string>;

const NO_FENCING = 'property stonith-enabled=false; ';
const PAIR = 'primitive a Web; primitive b Web; ';
const PROMOTABLE = `${PAIR}clone c a meta promotable=true; `;
const JSON_OUTPUT = { options: { format: 'json' } } as const;

const file =
  (text: string, first = NO_FENCING): Example =>
  async (directory) => {
    writeFileSync(join(directory, 'a.crm'), (first + text).replaceAll('; ', '\n'));
    const { run, output } = withAgent(directory, JSON_OUTPUT);
    await run(`check ${directory}/a.crm`);
    return output();
  };

const RUNNING = cibOf({
  options: { 'dc-version': '2.1.5', 'cluster-name': 'prod', 'stonith-enabled': 'false' },
  resources: `<group id="g">${primitive('a')}${primitive('b')}</group>${primitive('c', '<operations><op id="s" name="stop" interval="0" on-fail="block"/></operations>')}`,
  constraints: '<rsc_order id="o" first="c" then="g"/><rsc_colocation id="k" rsc="g" with-rsc="c" score="INFINITY"/>',
  active: { a: 'n1', b: 'n1', c: 'n1' },
});

const STOPPED = 'in_ccm="false" crmd="offline" join="down" expected="down"';

const STORED = JSON.stringify({
  secrets: [{ resource: 'former', name: 'password', value: '', time: 1e12, wasUsed: true }],
});

/**
 * Statements for a live cluster.
 * @param replaces all other objects are deleted
 * @param resource XML to add, which no statement could
 */
const staged =
  (text: string, xml = RUNNING, replaces = false, env = {}, resource = ''): Example =>
  async (directory) => {
    const workspace = new Workspace(parseXml(xml));
    const drafts = readText(text.replaceAll('; ', '\n'), parseContextFor(workspace));
    update(workspace, drafts, replaces ? workspace.objects : [], () => {}, true);
    if (resource) workspace.cib.child('configuration')?.child('resources')?.append(parseXml(resource));
    const client: CibClient = { ...documentClient(parseXml(xml), 0), backend: 'live', queryText: async () => STORED };
    const checks = defaultChecks({ OCF_ROOT: directory, PCMK_secrets_dir: directory, ...env });
    const agents = { ...checks.agents, isInstalled: async ({ type }: { type: string }) => type === 'Broken' };
    const verdict = await verify(
      workspace,
      client,
      { ...checks, agents, notes: { ignored: [] } },
      new Date('2026-01-01'),
    );
    return JSON.stringify({ ...verdict, refusals: undefined });
  };

const EXAMPLES: Readonly<Record<FindingCode, Example>> = {
  'syntax-invalid': file('primitve a Web'),
  'continuation-missing': file('primitive a Web\n  op monitor interval=10s'),
  'comment-continued': file('# off \\\nprimitive a Web'),
  'variable-not-replaced': file(`primitive a Web params state=\${STATE}`),
  'words-merged': file('primitive a Web params state=x\\\n  port=1'),
  'backslash-lost': file('primitive a Web params state=a\\b'),
  'quote-typographic': file('primitive a Web params state=“x”'),
  'definition-duplicate': file(PAIR + PAIR),
  'statement-invalid': file(`${PAIR}group g a; group h a`),
  'agent-not-checked': file('primitive a ocf:other:Thing'),
  'secret-in-file': file('primitive a Web params password=MadeUp1'),
  async 'files-partial'(directory) {
    writeFileSync(join(directory, 'a.crm'), 'primitive a Web');
    const { run, output } = withAgent(directory, JSON_OUTPUT);
    await run(`check --snapshot ${join(CHECKOUT, 'test/golden/snapshot-1.xml')} ${directory}/a.crm`);
    return output();
  },
  'schema-unknown': staged('', RUNNING.replace('pacemaker-4.0', 'other')),
  'schema-violation': file('primitive a Web op monitor interval=9s on-fail=blok'),
  'id-duplicate': staged('', RUNNING.replace('id="s"', 'id="a"')),
  'option-retired': staged('', RUNNING.replace('name="cluster-name"', 'name="remove-after-stop"')),
  'reference-missing': file('tag t none'),
  'cib-unusable': staged('', RUNNING.replace('<cib ', '<cib crm_feature_set="99.0.0" ')),
  'fence-device-missing': file(PAIR, ''),
  'setting-ignored': file('primitive a Web meta target-role=Up'),
  'resource-ignored': file('primitive a systemd:a; clone c a meta promotable=true'),
  'operation-ignored': file('primitive a Web op start interval=5s'),
  'constraint-ignored': file(`${PAIR}tag s a; tag t b; colocation k inf: s t`),
  'rule-invalid': file('property p: rule date spec hours=x batch-limit=1'),
  'fencing-disabled': file('primitive a Web meta requires=fencing'),
  'node-duplicate': staged('', RUNNING.replace('uname="n2"', 'uname="n1"')),
  'status-invalid': staged('', RUNNING.replace('<status>', '<status><node_state/>')),
  deprecated: file('primitive a Web op monitor interval=9s role=Slave'),
  'ordering-cycle': file(`${PAIR}order o a b; order p b a`),
  'transition-stalled': staged('primitive x Web; primitive y Web; order p x y; order q y x'),
  'heuristics-unpaired': file('node n1; primitive f stonith:fence_heuristics_test', ''),
  'fence-target-ambiguous': file('primitive f stonith:fence_x params plug=3 pcmk_host_list="a b"', ''),
  'fence-switch-shared': file(
    'primitive f stonith:fence_x params plug=3 pcmk_host_list=a\nprimitive g stonith:fence_x params plug=3 pcmk_host_list=b',
    '',
  ),
  'fence-target-missing': file('primitive f stonith:fence_x params plug=3', ''),
  'fence-devices-disabled': file('primitive f stonith:fence_x meta target-role=Stopped', ''),
  'watchdog-unsafe': file('node n1 attributes sbd-unwatched=true; property stonith-watchdog-timeout=10s', ''),
  'level-device-invalid': file(`${PAIR}fencing_topology n1: a`),
  'node-id-conflict': staged('node 7: n2'),
  'node-renamed': staged('node 1: other'),
  'cluster-foreign': staged('property cluster-name=staging; node s1; node s2'),
  'cluster-name-differs': staged('property cluster-name=former'),
  'secret-missing': staged('primitive x Web params password=lrm://'),
  'secret-reused': staged('primitive former Web params password=lrm://'),
  'secret-replaced': staged(
    'primitive x Web params password=MadeUp1',
    cibOf({ resources: primitive('x', pairs('instance_attributes', 'p', { password: 'lrm://' })) }),
  ),
  'password-masked': staged(
    'primitive y Web',
    RUNNING,
    false,
    {},
    primitive('x', pairs('instance_attributes', 'p', { password: '******' })),
  ),
  async 'setting-unsupported'(directory) {
    const snapshot = join(directory, 'snapshot.xml');
    await withAgent(directory, { cib: RUNNING }).run(`snapshot ${snapshot} configured`);
    const { run, output } = withAgent(directory, { ...JSON_OUTPUT, env: { CIB_file: snapshot } });
    await run('configure property node-pending-timeout=60s');
    return output();
  },
  'agent-missing': staged('primitive x Missing'),
  'agent-metadata-invalid': staged('primitive x Broken'),
  async 'parameter-missing'(directory) {
    const metadata =
      '<resource-agent name="Needy"><parameters><parameter name="p" required="1"/></parameters></resource-agent>';
    withAgent(directory);
    writeFileSync(join(directory, 'ocf/resource.d/heartbeat/Needy'), `#!/bin/sh\necho '${metadata}'`, { mode: 0o755 });
    return file('primitive a Needy')(directory);
  },
  'parameter-unknown': file('primitive a Web params stat=x'),
  'parameter-not-unique': file('primitive a Web params port=1; primitive b Web params port=1'),
  'operation-unknown': file('primitive a Web op dance interval=0'),
  'interval-invalid': file('primitive a Web op monitor interval=0'),
  'timeout-short': file('primitive a Web op start timeout=1s'),
  'attribute-unknown': file('property batch-limt=3'),
  'attribute-misplaced': file('op_defaults migration-threshold=1'),
  'health-agent-stops': file('primitive a Web meta allow-unhealthy-nodes=true; clone c a'),
  'attribute-overridden': file('op_defaults day: rule date gt 2001-01-01 timeout=2; op_defaults timeout=1'),
  'value-invalid': file('primitive a Web meta is-managed=flase'),
  'duration-invalid': file('primitive a Web op start timeout=long'),
  'date-misread': file('primitive a Web; location l a rule -inf: date gt 2031-03'),
  'duration-misread': file('primitive a Web op start timeout=1m30s'),
  'rule-never-holds': file(`${PAIR}location l a rule 1: date spec hours=24`),
  'operations-ignored': staged('', RUNNING.replace('<operations>', '<operations id-ref="g">')),
  'permission-invalid': file('role r deny xpath:"//a["'),
  'node-unknown': file(`${PAIR}node n1; location l a 1: n2`),
  'pattern-invalid': file('location l /a[/ 1: n1'),
  'constraint-on-member': file(`${PAIR}group g a; colocation k inf: a b`),
  'order-not-promotable': file(`${PROMOTABLE}order o c:promote b`),
  'remote-in-group': file('primitive r ocf:pacemaker:remote; group g r'),
  'side-effect': staged('group g a'),
  'side-effect-restart': staged('primitive c ocf:pacemaker:Dummy op start trace_ra=1'),
  'order-left-behind': staged('group g a'),
  'removes-running': staged('', RUNNING, true),
  'removes-blocked': staged('', RUNNING.replaceAll('start', 'stop').replaceAll('rc-code="0"', 'rc-code="1"'), true),
  'stops-unmanaged': staged(
    '',
    RUNNING.replace('<group id="g">', `$&${pairs('meta_attributes', 'm', { maintenance: 'true' })}`),
    true,
  ),
  'fences-node': staged(
    'primitive f stonith:fence_lab; property stonith-enabled=true',
    RUNNING.replaceAll('operation="start"', 'operation="stop"').replaceAll('rc-code="0"', 'rc-code="1"'),
  ),
  'second-copy': staged(
    'primitive f stonith:fence_lab',
    RUNNING.replace(/in_ccm="[^"]*" crmd="online" join="member" expected="member"/, STOPPED),
    true,
  ),
  async 'unit-enabled'(directory) {
    writeFileSync(join(directory, 'systemctl'), '#!/bin/sh\necho enabled\n', { mode: 0o755 });
    return staged('primitive u systemd:apache2', RUNNING, false, { PATH: directory })(directory);
  },
  'node-unfenceable': file('node n1; node n2; primitive f stonith:fence_lab params pcmk_host_list=n1', ''),
  'move-deferred': staged('node n2 attributes standby=on; location cli-prefer-c c inf: n2'),
  'move-banned': staged('location never c -inf: n2; location cli-prefer-c c inf: n2'),
  'constraint-without-effect': file(`${PAIR}order o Mandatory: ( a b )`),
  'erases-running': staged('', RUNNING, true),
  'removes-online-node': staged('', RUNNING, true),
  'copy-unfinished': file(
    `${PAIR}location a-unfinished a resource-discovery=never rule -inf: defined #uname; location l a resource-discovery=exclusive 1: n1`,
  ),
  'acl-lockout': staged('property enable-acl=true', RUNNING, false, { CIB_user: 'ann' }),
  async 'discarded-edit'(directory) {
    const { run, output } = withAgent(directory, JSON_OUTPUT);
    await run('cib new draft', 'configure property batch-limit=1', 'cib use', 'configure property batch-limit=2');
    await run('cib commit draft mine');
    return output();
  },
  'primary-unmonitored': file(PROMOTABLE),
  'colocation-without-effect': file(`${PAIR}colocation k inf: a b:Promoted`),
  'colocations-contradict': staged('colocation apart -inf: c g'),
  'promotion-not-awaited': file(`${PROMOTABLE}primitive fs Dummy; colocation n inf: fs c:Promoted; order o c fs`),
  'address-not-colocated': file(`${PROMOTABLE}primitive ip IPaddr2; order o c:promote ip:start`),
  'clones-not-interleaved': file(`${PAIR}clone c a; clone d b; order o c d`),
  'replica-unmonitored': file(`${PROMOTABLE}monitor a:Promoted 10s`),
  'clone-follows-single': file(`${PAIR}clone c a; colocation k inf: c b`),
  'option-repeated': file('rsc_defaults one: priority=1; rsc_defaults two: priority=2'),
  'ping-unused': file('primitive p ocf:pacemaker:ping'),
  'resource-unmonitored': staged(''),
};

/** Only findings have a code and a text. */
const textsOfFindings = (json: string): string =>
  (json.match(/\{[^{}]*\}/g) ?? []).filter((each) => /"code": ?"/.test(each) && each.includes('"text"')).join('\n');

t.test('each code has an example, and leaves the advice to use force to the refusal', async (t) => {
  const codes = Object.keys(FINDING_CODES) as FindingCode[];
  const directory = t.testdir(Object.fromEntries(codes.map((code) => [code, {}])));
  for (const code of codes) {
    const output = await EXAMPLES[code](join(directory, code)).catch(String);
    t.match(output.replace(/\s+/g, ' '), new RegExp(`"code": ?"${code}"`), code);
    t.notMatch(textsOfFindings(output), /\bforce\b/i, code);
  }
});

t.test('the warning about a removed resource says which kinds of maintenance prevent its stop', async (t) => {
  const directory = t.testdir();
  const meta = pairs('meta_attributes', 'm', { maintenance: 'true' });
  for (const [xml, fate, kept = ''] of [
    [RUNNING, 'will be stopped"'],
    [RUNNING.replace('<group id="g">', `$&${meta}`), 'will be stopped although'],
    [
      RUNNING.replace('</configuration>', `<rsc_defaults>${meta}</rsc_defaults>$&`),
      'will be left as an orphan',
      'rsc_defaults m: maintenance=true',
    ],
  ])
    t.match(await staged(kept, xml, true)(directory), `resource a is running on n1 and ${fate}`);
});

t.test('an unfinished copy that a probe has found active cannot be removed', async (t) => {
  const rule = '<rule id="r" score="-INFINITY"><expression id="e" operation="defined" attribute="#uname"/></rule>';
  const guard = `<rsc_location id="g-unfinished" rsc="g" resource-discovery="never">${rule}</rsc_location>`;
  const output = await staged('', RUNNING.replace('</constraints>', `${guard}$&`), true)(t.testdir());
  t.same(output.match(/\w+(?= is an unfinished copy)/g), ['a', 'b']);
});
