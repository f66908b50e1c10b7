/** The checks that compare a change with the cluster that it is meant for. */

import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import type { CibClient } from '../../../../lib/clients/cib/client.js';
import { verifyChange } from '../../../../lib/editing/checks/verify.js';
import { defaultChecks } from '../../../../lib/editing/checks.js';
import { update } from '../../../../lib/editing/edits.js';
import { Workspace } from '../../../../lib/editing/workspace.js';
import { parseContextFor } from '../../../../shell/syntax/context.js';
import { readText } from '../../../../shell/syntax/read.js';
import { withAgent } from '../../../shell/source/fixtures.js';

const online = (id: number): string =>
  `<node_state id="${id}" uname="n${id}" in_ccm="true" crmd="online" join="member" expected="member"/>`;

const CIB = `<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" admin_epoch="0" epoch="5" num_updates="0" have-quorum="1">
<configuration><crm_config><cluster_property_set id="cib-bootstrap-options">
<nvpair id="v" name="dc-version" value="2.1.5-0"/><nvpair id="s" name="stonith-enabled" value="false"/>
<nvpair id="c" name="cluster-name" value="prod"/><nvpair id="q" name="fence-remote-without-quorum" value="true"/>
</cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/><node id="3" uname="n3"/></nodes>
<resources><primitive id="old" class="ocf" provider="remote" type="Only"><instance_attributes id="i">
<nvpair id="p" name="password" value="lrm://"/></instance_attributes></primitive></resources>
<constraints/></configuration><status>${online(1)}${online(2)}</status></cib>`;

const STAGING = 'property cluster-name=staging\nnode s1\nnode s2';
const secretOf = (id: string): string => `primitive ${id} Web params password=lrm://`;
const guardOf = (id: string): string =>
  `location ${id}-unfinished ${id} resource-discovery=never rule -inf: defined #uname`;

type Target = 'live' | 'lab' | 'new' | 'file' | 'shadow';

const CHANGES: readonly (readonly [Target, text: string, found: string])[] = [
  ['live', 'node 7: n2', 'error node-id-conflict'],
  ['lab', 'node $id=0a-1b N2', 'error node-id-conflict'],
  ['file', 'node 7: n2', 'error node-id-conflict'],
  ['live', 'node n2 attributes a=1\nnode 4: n4\nnode 1: N1', ''],
  ['live', 'node 1: n2\nnode 2: n1', 'error node-renamed'],
  ['live', 'node 3: offline', ''],
  ['lab', 'node 1: s1', 'warning node-renamed'],
  ['shadow', 'node 1: s1', 'warning node-renamed'],
  ['live', STAGING, 'error cluster-foreign'],
  ['new', STAGING, 'warning cluster-foreign'],
  ['file', `${STAGING}\nnode 1: s3`, ''],
  ['live', 'property cluster-name=former\nnode n4', 'warning cluster-name-differs'],
  ['live', secretOf('a'), 'error secret-missing'],
  ['live', 'rsc_template t Web params password=lrm://\nprimitive a @t', 'error secret-missing'],
  ['live', 'rsc_template t Web params password=lrm://\nprimitive a @t params password=x', ''],
  ['live', `${secretOf('a')}\ngroup g a meta target-role=Stopped`, 'warning secret-missing'],
  ['live', `${secretOf('a')}\nrsc_defaults target-role=Stopped`, 'warning secret-missing'],
  ['live', `${secretOf('a')}\nproperty maintenance-mode=true`, 'warning secret-missing'],
  ['live', `${secretOf('a')}\ngroup g a\n${guardOf('g')}`, 'warning secret-missing'],
  ['live', `${secretOf('a')}\nprimitive b Web\n${guardOf('b')}`, 'error secret-missing'],
  ['live', secretOf('unreadable'), 'warning secret-missing'],
  ['live', `${secretOf('stored')}\n${secretOf('old')} port=1`, ''],
  ['live', `${secretOf('unique')}\nclone u unique meta globally-unique=true`, ''],
  ['file', secretOf('a'), ''],
  ['shadow', secretOf('a'), ''],
  ['file', 'property node-pending-timeout=60s', ''],
];

const CODES = /^(?:node-id|node-renamed|cluster-|secret-|setting-unsupported|agent-|attribute-overridden)/;

t.test('a change is refused only where it would do harm', async (t) => {
  const directory = t.testdir({ stored: { password: 'x' }, 'unique:0': { password: 'x' } });
  // Not even root can read this.
  symlinkSync('unreadable', join(directory, 'unreadable'));
  for (const [target, text, expected] of CHANGES) {
    const cib = parseXml(target === 'new' ? CIB.replace(/<primitive.*<\/primitive>/s, '') : CIB);
    const backend = target === 'file' || target === 'shadow' ? target : 'live';
    const client = {
      backend,
      call: async () => ({ output: cib.clone() }),
      queryText: async () => '{}',
    } as unknown as CibClient;
    const workspace = new Workspace(cib);
    update(workspace, readText(text, parseContextFor(workspace)), [], () => {}, true);
    const env = { PCMK_secrets_dir: directory, ...(target === 'lab' && { METRONOME_DIR: directory }) };
    const settings = { ...defaultChecks(env), frequency: 'never', strict: false } as const;
    const { findings, accepted } = await verifyChange(workspace, client, settings, new Date('2026-01-01'));
    const found = new Set(findings.flatMap(({ level, code }) => (CODES.test(code) ? `${level} ${code}` : [])));
    t.same([[...found].join(), accepted], [expected, !expected.startsWith('error')], `${target}: ${text}`);
  }
});

const FILES: readonly (readonly [text: string, found: string])[] = [
  ['node 7: n2', 'error node-id-conflict'],
  ['node 1: s1', 'warning node-renamed'],
  [STAGING, 'warning cluster-foreign'],
  ['property cluster-name=former', 'note cluster-name-differs'],
  [secretOf('a'), 'note secret-missing'],
  ['property node-pending-timeout=60s', 'warning setting-unsupported'],
  ['property fence-remote-without-quorum=true', ''],
  ['primitive a Web params rule #uname eq n1 state=x params state=y', ''],
  ['rsc_defaults day: rule date gt 2001-01-01 priority=2\nrsc_defaults priority=1', ''],
  ['primitive a ocf:example:billing', 'warning agent-missing'],
  ['primitive a systemd:no-such-unit@pool', 'warning agent-missing'],
  ['primitive a ocf:example:billing\nproperty symmetric-cluster=false', 'note agent-not-checked'],
  ['primitive old ocf:remote:Only params password=lrm://', 'note agent-not-checked'],
];

t.test('check and apply compare files with a snapshot', async (t) => {
  const directory = t.testdir();
  const file = join(directory, 'a.crm');
  const snapshot = join(directory, 'snapshot.xml');
  const cib = CIB.replace('<resources>', '$&<primitive id="w" class="ocf" provider="heartbeat" type="Web"/>');
  t.ok(await withAgent(directory, { cib }).run(`snapshot ${snapshot} configured`));
  const { run, output } = withAgent(directory, { env: { CIB_file: snapshot }, options: { format: 'json' } });
  for (const [text, expected] of FILES) {
    writeFileSync(file, `property stonith-enabled=false\n${text}`);
    await run(`check ${file}`);
    const all: { code: string; severity: string; line: number; message: string }[] = JSON.parse(output()).result;
    const found = all.filter(({ code }) => CODES.test(code));
    t.equal(
      found.map(({ line, severity, code }) => `${line} ${severity} ${code}`).join(),
      expected && `2 ${expected}`,
      text,
    );
    await run(`configure apply ${file} --plan`);
    const planned = output();
    for (const { message } of found.filter(({ code }) => !/^(agent|secret)/.test(code))) t.match(planned, message);
  }
});

t.test('an agent that a snapshot only omits is not missing', async (t) => {
  const directory = t.testdir();
  const [file, snapshot, older] = ['a.crm', 'new.xml', 'old.xml'].map((name) => join(directory, name)) as [
    string,
    string,
    string,
  ];
  t.ok(await withAgent(directory, { cib: CIB }).run(`snapshot ${snapshot} configured`));
  writeFileSync(older, readFileSync(snapshot, 'utf8').replace(/ omitted="[^"]*"/, ''));
  writeFileSync(file, 'property stonith-enabled=false\nprimitive w ocf:heartbeat:Web');
  for (const CIB_file of [snapshot, older]) {
    const { run, output } = withAgent(directory, { env: { CIB_file } });
    t.ok(await run(`check --strict ${file}`));
    t.match(output(), /note: ocf:heartbeat:Web: not checked/);
  }
});
