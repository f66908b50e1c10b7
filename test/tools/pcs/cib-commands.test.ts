/** Messages and CIB changes of the commands for properties, nodes, tags, ACLs, alerts and constraints. */
import t from 'tap';
import { PROPERTIES } from '../../../tools/pcs/property/parameters.js';
import { CibFile } from '../../harness/cib-file.js';

const SECTIONS = {
  nodes: '<node id="1" uname="n1"/>',
  resources: `
    <primitive id="A" class="ocf" provider="heartbeat" type="Dummy"/>
    <primitive id="B" class="ocf" provider="heartbeat" type="Dummy"/>
    <primitive id="F" class="stonith" type="fence_xvm"/>
    <primitive id="G" class="stonith" type="fence_xvm"/>
    <clone id="C-clone"><primitive id="C" class="ocf" provider="heartbeat" type="Dummy"/></clone>`,
};
const cib = new CibFile(SECTIONS);
t.teardown(() => cib.remove());
t.beforeEach(() => cib.reset(SECTIONS));

/** Commands to run in sequence, with the expected exit status, messages and effect of the last. */
interface Case {
  readonly lines: readonly string[];
  readonly message?: string | RegExp;
  readonly has?: RegExp;
  readonly code?: number;
}

const LOCATION = /<rsc_location id="location-A-n1-INFINITY" rsc="A" node="n1" score="INFINITY"\/>/;
const UNCHECKED = 'Warning: Validation for node existence in the cluster will be skipped\n';
const UNABLE = 'Error: Errors have occurred, therefore pcs is unable to continue\n';

const CASES: Readonly<Record<string, Case>> = {
  'a property is set': { lines: ['property set maintenance-mode=true'], has: /name="maintenance-mode" value="true"/ },
  'the limit of fencing loops can be turned off': {
    lines: ['property set fencing-loop-limit=0'],
    has: /name="fencing-loop-limit" value="0"/,
  },
  'legacy resource syntax works': {
    lines: ['resource show A'],
    message: "Deprecation Warning: This command has been replaced by 'pcs resource config'.\n",
  },
  'an invalid property value is rejected': {
    lines: ['property set batch-limit=many'],
    message: `Error: 'many' is not a valid batch-limit value, use an integer or INFINITY or -INFINITY, use --force to override\n${UNABLE}`,
    code: 1,
  },
  'defaults can have a rule': {
    lines: ['resource defaults set create id=d meta migration-threshold=3 rule resource ::Dummy'],
    message: /^Deprecation Warning: Specifying a rule as multiple arguments/,
    has: /<rsc_expression id="d-rule-rsc-Dummy" type="Dummy"\/>/,
  },
  'a fencing level names existing devices': {
    lines: ['stonith level add 1 regexp%n[12] F'],
    has: /<fencing-level id="fl-n12-1" index="1" devices="F" target-pattern="n\[12\]"\/>/,
  },
  'removing a device updates its fencing levels': {
    lines: ['stonith level add 1 regexp%n1 F G', 'stonith remove F --force'],
    message: /Removing references:\n {2}Resource 'F' from:\n {4}Fencing level: 'fl-n1-1'\n/,
    has: /<fencing-level id="fl-n1-1" index="1" devices="G"/,
  },
  'a stonith command warns of other resources': {
    lines: ['stonith disable A'],
    message:
      "Deprecation Warning: Using this command for resources is deprecated. Use 'pcs resource disable' instead.\n",
    has: /name="target-role" value="Stopped"/,
  },
  'a node is put into standby': {
    lines: ['node standby n1'],
    has: /<instance_attributes id="nodes-1">\s*<nvpair id="nodes-1-standby" name="standby" value="on"\/>/,
  },
  'removing a missing attribute fails': {
    lines: ['node attribute n1 rack='],
    message: "Error: attribute: 'rack' doesn't exist for node: 'n1'\n",
    code: 2,
  },
  'an element has a description': {
    lines: ['cib element description A first'],
    has: /<primitive id="A"[^>]* description="first"/,
  },
  'a tag names resources': {
    lines: ['tag create T A B'],
    has: /<tag id="T">\s*<obj_ref id="A"\/>\s*<obj_ref id="B"\/>/,
  },
  'members of a tag are moved': {
    lines: ['tag create T A B', 'tag update T add B --before A'],
    has: /<tag id="T">\s*<obj_ref id="B"\/>\s*<obj_ref id="A"\/>/,
  },
  'a tag needs members': {
    lines: ['tag create T A', 'tag update T remove A'],
    message: `Error: There would be no references left in the tag 'T', please remove the whole tag using the 'pcs tag remove T' command\n${UNABLE}`,
    code: 1,
  },
  'an ACL role has permissions': {
    lines: ['acl role create reader read xpath /cib', 'acl user create joe reader'],
    has: /<acl_role id="reader">\s*<acl_permission id="reader-read" kind="read" xpath="\/cib"\/>/,
  },
  'an alert has recipients': {
    lines: ['alert create path=/bin/true id=a', 'alert recipient add a value=joe options x=1'],
    has: /<recipient id="a-recipient" value="joe">\s*<instance_attributes/,
  },
  'a resource prefers a node': { lines: ['constraint location A prefers n1'], message: UNCHECKED, has: LOCATION },
  'a constraint must refer to the clone': {
    lines: ['constraint location C prefers n1'],
    message: `${UNCHECKED}Error: C is a clone resource, you should use the clone id: C-clone when adding constraints. Use --force to override.\n`,
    code: 1,
  },
  'a rule replaces the node': {
    lines: ['constraint location A prefers n1', 'constraint rule add location-A-n1-INFINITY score=5 defined#rack'],
    has: /<rsc_location id="location-A-n1-INFINITY" rsc="A">\s*<rule [^>]*score="5"/,
  },
  'resources are colocated': {
    lines: ['constraint colocation add A with B score=5'],
    has: /<rsc_colocation rsc="A" with-rsc="B" score="5" id="colocation-A-B-5"\/>/,
  },
  'deletion removes references': {
    lines: ['constraint location A prefers n1', 'constraint remove location-A-n1-INFINITY'],
    has: /<constraints\/>/,
  },
};

for (const [name, { lines, message = '', has, code = 0 }] of Object.entries(CASES)) {
  t.test(name, async (t) => {
    const before = cib.text;
    for (const line of lines.slice(0, -1)) t.match(await cib.pcs(line), { code: 0 });
    const ran = await cib.pcs((lines.at(-1) as string).split(' ').map((word) => word.replaceAll('#', ' ')));
    t.match(ran, { code, stderr: message });
    if (typeof message === 'string') t.equal(ran.stderr, message);
    if (has) t.match(cib.text, has);
    else if (lines.length === 1) t.equal(cib.text, before);
  });
}

t.test('a rule is shown as typed, and a syntax error gives its position', async (t) => {
  const wrong = '#uname eq n1 or cpu defined';
  t.match(await cib.pcs(['constraint', 'location', 'A', 'rule', wrong]), { code: 1, stderr: /column 14\n/ });
  const right = '#uname eq n1 and (date gt 2030-01-01 or defined cpu)';
  t.match(await cib.pcs(['constraint', 'location', 'A', 'rule', right]), { code: 0 });
  const { stdout } = await cib.pcs('constraint config --output-format=json');
  t.equal(JSON.parse(stdout).location[0].attributes.rules[0].as_string, right);
});

t.test('the default of every property is a valid value', async (t) => {
  for (const { name, default: value } of PROPERTIES.filter((each) => each.default))
    t.notMatch((await cib.pcs(['property', 'set', `${name}=${value}`])).stderr, /is not a valid/, name);
});
