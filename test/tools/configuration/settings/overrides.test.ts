import t from 'tap';
import { meta, nvpairs, pairs, primitive, type Sections } from '../../../harness/cib.js';
import { onlineCib, SteppedCluster } from '../../../harness/stepped-cluster.js';

const scheduled = (kind: string, id: string, values: Record<string, string>): string =>
  `<${kind} id="${id}"><rule id="r"><date_expression id="d" operation="gt" start="2090-01-01"/></rule>${nvpairs(id, values)}</${kind}>`;
const STOPS_LATER = { resources: primitive('a', scheduled('meta_attributes', 'later', { 'target-role': 'Stopped' })) };
const LATER = /target-role of a is overridden by target-role=Stopped in set later whenever its rule applies/;

/** Without a pattern, there is no warning. */
const CASES: readonly (readonly [Sections, line: string, warning?: RegExp])[] = [
  [STOPS_LATER, 'crm resource stop a'],
  [STOPS_LATER, 'crm resource start a', LATER],
  [STOPS_LATER, 'pcs resource enable a', LATER],
  [STOPS_LATER, 'crm_resource -r a -m -p target-role -v Started', LATER],
  [
    { resources: primitive('a', scheduled('instance_attributes', 'later', { password: 'secret' })) },
    'crm resource param a set password new',
    /password of a is overridden by password in set later/,
  ],
  [
    { resources: `<clone id="c">${meta('c', { priority: 1 })}${primitive('a', meta('a', { priority: 2 }))}</clone>` },
    'crm_resource -r c -m -p priority -v 3',
  ],
  [
    { resources: primitive('a'), crm_config: pairs('cluster_property_set', 'o', { 'maintenance-mode': 'true' }) },
    'crm resource manage a',
    /is-managed of a is overridden by maintenance-mode in set o/,
  ],
  [
    { crm_config: scheduled('cluster_property_set', 'cib-bootstrap-options', { 'batch-limit': '1' }) },
    'pcs property set batch-limit=2',
    /only while the rule of set cib-bootstrap-options applies/,
  ],
];

const directory = t.testdir();
for (const [sections, line, warning = /^(?!.*warning)/is] of CASES) {
  t.match(await new SteppedCluster(directory, onlineCib(sections)).run(line), { status: 0, output: warning }, line);
}
