/** The calls of Ansible's and Puppet's pcs modules and of sos, with the exit codes and the output that they parse. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { pairs } from '../../harness/cib.js';
import { CibFile } from '../../harness/cib-file.js';

/** A line of pcs, its exit code, and a part of its output: stdout, stderr after a failure, or the CIB without stdout. */
type Call = readonly [line: string, code: number, expected: string | RegExp];

const METADATA = `<resource-agent name="Agent"><version>1.1</version>
  <parameters><parameter name="fake"><content type="string"/></parameter></parameters>
  <actions><action name="monitor" interval="10s"/><action name="promote"/><action name="demote"/></actions>
</resource-agent>`;

async function replay(t: Test, calls: readonly Call[]): Promise<void> {
  const cib = new CibFile({
    crm_config: pairs('cluster_property_set', 'cib-bootstrap-options', { 'dc-version': '3.0.2' }),
    nodes: '<node id="1" uname="n1"/>',
    resources: ['power', 'spare'].map((id) => `<primitive id="${id}" class="stonith" type="fence_none"/>`).join(''),
  });
  t.teardown(() => cib.remove());
  const env = { PATH: process.env['PATH'], OCF_ROOT: join(cib.directory, 'ocf') };
  const provider = join(env.OCF_ROOT, 'resource.d', 'test');
  mkdirSync(provider, { recursive: true });
  writeFileSync(join(provider, 'Agent'), `#!/bin/sh\necho '${METADATA}'\n`, { mode: 0o755 });
  for (const [line, expectedCode, expected] of calls) {
    const { code, stdout, stderr } = await cib.pcs(line, { env });
    t.equal(code, expectedCode, line, { stderr });
    t.match(code === 0 ? stdout || cib.text : stderr, expected, line);
  }
}

const CREATE_IN_GROUP = 'resource create a ocf:test:Agent fake=1 op monitor interval=20 meta x=1 meta y=2 --group g';

/** The modules compare the status before and after a change, and accept a failure by its message. */
t.test('community.general', (t) =>
  replay(t, [
    ['resource status a', 1, 'not found'],
    [CREATE_IN_GROUP, 0, /<group id="g">.*name="x" value="1".*name="y" value="2"/s],
    [CREATE_IN_GROUP, 1, 'already exists'],
    ['resource status a', 0, /\* a\t\(ocf:test:Agent\):\t Stopped\n/],
    ['resource disable a', 0, 'name="target-role" value="Stopped"'],
    ['resource status a', 0, 'Stopped (disabled)'],
    ['resource create b ocf:test:Agent fake=1', 0, '<primitive id="b"'],
    ['resource clone b meta clone-max=2', 0, /<clone id="b-clone">.*name="clone-max" value="2"/s],
    ['resource clone b meta clone-max=2', 1, 'already a clone resource'],
    ['resource config --output-format=json', 0, /^\{"primitives": \[\{"id": "a"/],
    ['stonith config --output-format=json', 0, /^\{"primitives": \[\{"id": "power"/],
    ['constraint config --output-format=json', 0, '"location": []'],
    ['stonith status power', 0, /\* power\t\(stonith:fence_none\):\t Stopped\n/],
    ['property config maintenance-mode', 0, '  maintenance-mode=false (default)\n'],
    ['property set maintenance-mode=true', 0, 'name="maintenance-mode" value="true"'],
    ['property config', 0, '  maintenance-mode=true\n'],
    ['resource remove a --force', 0, /^(?!.*id="g)/s],
    ['stonith remove power', 0, /^(?!.*id="power")/s],
  ]),
);

/** The modules split text output at `=`, and find constraints in the CIB by their attributes. */
t.test('pcs-modules-2', (t) =>
  replay(t, [
    ['--version', 0, /^0\.12\.\d+\n$/],
    ['property set batch-limit=5', 0, 'name="batch-limit" value="5"'],
    ['property config', 0, /^Cluster Properties: \S+\n {2}batch-limit=5\n {2}dc-version=3\.0\.2\n$/],
    ['property unset batch-limit', 0, /^(?!.*batch-limit)/s],
    ['node attribute n1 site=a', 0, 'name="site" value="a"'],
    ['resource defaults update resource-stickiness=10', 0, '<rsc_defaults>'],
    ['resource defaults', 0, /^Meta Attrs: \S+\n {2}resource-stickiness=10\n$/],
    ['resource defaults update resource-stickiness=', 0, /^(?!.*stickiness)/s],
    ['resource op defaults update timeout=30s', 0, '<op_defaults>'],
    ['resource op defaults', 0, /^Meta Attrs: \S+\n {2}timeout=30s\n$/],
    ['resource create a ocf:test:Agent op monitor interval=5', 0, 'id="a-monitor-interval-5"'],
    ['resource create p-child ocf:test:Agent promotable promoted-max=1', 0, '<clone id="p-child-clone">'],
    ['stonith level add 1 n1 power', 0, /<fencing-level (?=.*index="1")(?=.*target="n1")(?=.*devices="power")/],
    [
      'constraint order promote p-child-clone then start a kind=Mandatory symmetrical=true',
      0,
      /<rsc_order (?=.*first-action="promote")(?=.*then-action="start")(?=.*kind="Mandatory")(?=.*symmetrical="true")/,
    ],
    [
      'constraint colocation add a with Promoted p-child-clone score=INFINITY influence=true',
      0,
      /<rsc_colocation (?=.* rsc-role="Started")(?=.*with-rsc-role="Promoted")(?=.*influence="true")/,
    ],
    ['constraint location a prefers n1=10', 0, /<rsc_location (?=.*id="location-a-n1-10")(?=.*score="10")/],
    ['constraint delete location-a-n1-10', 0, /^(?!.*rsc_location)/s],
    ['constraint location add d a n1 score=5 resource-discovery=exclusive', 0, 'resource-discovery="exclusive"'],
    [
      'constraint location a rule constraint-id=r score=5 not_defined x or date gt 2020-01-01',
      0,
      /<rsc_location id="r".*boolean-op="or".*<date_expression .*start="2020-01-01"/s,
    ],
    ['resource delete a', 0, '<constraints/>'],
  ]),
);

/** The provider still uses forms that pcs 0.12 has removed, such as `property show`. */
t.test('puppet-corosync', (t) =>
  replay(t, [
    ['property show dc-version', 0, '3.0.2'],
    ['resource defaults resource-stickiness=2', 0, 'name="resource-stickiness" value="2"'],
    ['resource create --force --no-default-ops a ocf:test:Agent op monitor interval=2s', 0, 'interval="2s"'],
    ['resource create --force --no-default-ops b ocf:test:Agent op monitor interval=9s', 0, 'interval="9s"'],
    ['resource op remove a monitor interval=2s', 0, /^(?!.*interval="2s")/s],
    ['resource update a fake=3 op monitor interval=3s meta priority=3', 0, /^(?=.*"fake")(?=.*"3s")(?=.*"priority")/s],
    ['resource clone b clone-max=2 interleave=true', 0, '<clone id="b-clone">'],
    ['resource unclone b', 0, /^(?!.*<clone)/s],
    ['constraint remove l', 1, "'l'"],
    ['constraint location add --force l a n1 2', 0, /<rsc_location id="l" .*score="2"/],
    ['constraint location a rule id=lr-rule constraint-id=lr score=2 defined x', 0, /id="lr".*<rule id="lr-rule"/s],
    ['constraint colocation add b with a score=inif', 1, "invalid score 'inif'"],
    ['constraint colocation add b with a 2 id=co', 0, /<rsc_colocation (?=.*id="co")(?=.*score="2")/],
    ['constraint order start a then start b kind=Optional id=o symmetrical=true', 0, /<rsc_order .*id="o"/],
    ['cluster cib', 0, /^<cib .*<rsc_order /s],
  ]),
);

t.test('sos', (t) => replay(t, [['property config --all', 0, '  no-quorum-policy=stop (default)\n']]));

t.test('Salt finds a constraint by the id as the older commands print it', (t) =>
  replay(t, [
    ['constraint order power then spare id=o', 0, 'id="o"'],
    ['constraint colocation set power spare setoptions id=s', 0, 'id="s"'],
    ['constraint order show --full', 0, '(id:o)'],
    ['constraint order list --full', 0, '(id:o)'],
    ['constraint colocation show --full', 0, '(id:s)'],
    ['constraint list --full', 0, '(id:o)'],
    ['constraint order config --full', 0, '(id: o)'],
  ]),
);
