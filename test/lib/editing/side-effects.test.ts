/** An edit changes the object that it names, and keeps the meaning of the rest. */
import { writeFileSync } from 'node:fs';
import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { mergeConfigurations } from '../../../lib/editing/workspace/merge.js';
import { bench } from '../../shell/harness.js';

const cibWith = (schema: string, options = ''): string =>
  `<cib validate-with="pacemaker-${schema}" epoch="1" admin_epoch="0" num_updates="0"><configuration>
    <crm_config><cluster_property_set id="cib-bootstrap-options">
      <nvpair id="fencing" name="stonith-enabled" value="false"/>${options}
    </cluster_property_set></crm_config>
    <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
    <resources>${[...'abcd'].map((id) => `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy"/>`).join('')}</resources>
    <constraints/>
  </configuration><status/></cib>`;

interface Case {
  /** Run at the level `configure`, separated by semicolons. FILE is the path of `file`. */
  readonly commands: string;
  readonly file?: string;
  readonly schema?: string;
  /** Both apply to the output, with its white space collapsed. */
  readonly prints: RegExp;
  readonly omits?: RegExp;
}

const SHARED = 'primitive p Dummy meta $id=m target-role=Stopped; primitive q Dummy meta $id-ref=m';
const expiredMove = (node: string): string =>
  `xml <rsc_location id="cli-prefer-a" rsc="a"><rule id="cli-prefer-rule-a" score="INFINITY"><expression id="e" attribute="#uname" operation="eq" value="${node}"/><date_expression id="cli-prefer-lifetime-end-a" operation="lt" end="2001-01-01"/></rule></rsc_location>`;

const CASES: Readonly<Record<string, Case>> = {
  'renaming a user keeps the resource of that name': {
    commands: `role r read cib; acl_target a r; location l a 1: n1; commit; filter "sed -f FILE"; show`,
    file: 's/acl_target a/acl_target z/',
    prints: /primitive a .*location l a .*acl_target z/,
    omits: /primitive z|acl_target a/,
  },
  'an optional set in a mandatory ordering stays explicitly sequential': {
    commands: 'load xml update FILE; show xml o',
    file: `<cib><configuration><constraints><rsc_order id="o">
      <resource_set id="o-0" kind="Optional" sequential="true"><resource_ref id="a"/><resource_ref id="b"/></resource_set>
      <resource_set id="o-1"><resource_ref id="c"/></resource_set>
    </rsc_order></constraints></configuration></cib>`,
    prints: /kind="Optional" sequential="true"/,
  },
  'the fencing topology has no id to rename': {
    commands: 'fencing_topology n1: a; rename fencing_topology z',
    prints: /cannot rename the fencing topology/,
  },
  'an update keeps standby=y': {
    commands: 'node n1 attributes standby=y; load update FILE; show n1',
    file: 'node n1 attributes x=1',
    prints: /x=1 standby=y/,
  },
  'a set still orders the members of a tag': {
    commands: 'tag t a b; order o Mandatory: t c d; delete d; show xml o',
    prints: /<resource_ref id="t"\/> <resource_ref id="c"\/>/,
  },
  'a set with only a tag left still separates its members': {
    commands: 'tag t a b; colocation o -inf: t c d; delete c d; show xml o',
    prints: /<resource_ref id="t"\/>/,
  },
  'deleting a group does not separate the members of a tag': {
    commands: 'tag t a b; group g c d; colocation o -inf: t g; delete g; show o',
    prints: /\( t \) \( c d \)/,
  },
  'deleting a group does not separate its own members': {
    commands: 'group g a b; colocation o -inf: g c d; delete g; show type:colocation',
    prints: /o -inf: a c d colocation o-b -inf: b c d/,
  },
  'deleting a group reports the loss of an ACL denial': {
    commands: 'group g a b; role r deny ref:g write cib; commit; delete g; commit',
    prints: /on a, b: the deny permission of role r no longer applies/,
  },
  'deleting a group reports the loss of a denial by XPath': {
    commands: `group g a b; role r deny xpath:"//group[@id='g']" write cib; commit; delete g; commit`,
    prints: /on a, b: the deny permission of role r no longer applies/,
  },
  'leaving a group reports the loss of its bans and denials': {
    commands:
      'group g a b; clone k g; location l k -inf: n1; role r deny ref:g write cib; commit; modgroup g remove b; commit',
    prints: /on b: location l no longer applies .* on b: the deny permission of role r no longer applies/,
  },
  'one member of a deleted group does not satisfy a set of alternatives': {
    commands: 'group g a b; order o Mandatory: [ g c ] d; delete g; show type:order',
    prints: /o Mandatory: \[ a c \] d order o-b Mandatory: \[ b c \] d/,
  },
  'clear finds the ban of a deleted group on each member': {
    commands: `group g a b c; commit; up; resource ban g n1 PT1H; configure delete g; resource clear a; resource clear b; configure show xml type:location`,
    prints: /<constraints> <rsc_location id="cli-ban-c-g-on-n1" rsc="c".*"cli-ban-c-g-on-n1-lifetime"/,
    omits: /rsc="[ab]"/,
  },
  'deleting a cloned group reports what its members inherited from the clone': {
    commands: 'group g a b; clone k g meta priority=5; role r deny ref:k write cib; commit; delete g; commit',
    prints: /on a, b: priority=5 no longer applies .* the deny permission of role r no longer applies/,
  },
  'an edit that deletes a group adds no copy of a constraint that it rewrites': {
    commands: 'group g a b; colocation o -inf: g c d; filter "sed -f FILE"; show type:colocation',
    file: '/^group g/d\ns/ g c d/ c d/',
    prints: /colocation o -inf: c d/,
    omits: /o-b/,
  },
  'an ACL follows a ban that is renamed with its resource': {
    commands: 'location cli-ban-a-on-n1 a -inf: n1; role r deny ref:cli-ban-a-on-n1; rename a z; show r',
    prints: /deny ref:cli-ban-z-on-n1/,
  },
  'clear removes the ban that a group took over, and keeps that of its member': {
    commands:
      'group g a b; location cli-ban-a-on-n1 g -inf: n1; location cli-ban-a-on-n2 a -inf: n2; commit; up; resource clear g; configure show',
    prints: /location cli-ban-a-on-n2/,
    omits: /location cli-ban-a-on-n1/,
  },
  'a new value replaces a reference to the same option': {
    commands: 'rsc_defaults x: $p:priority=1; rsc_defaults y: @p; rsc_defaults y: priority=5; show x y',
    prints: /priority=1 rsc_defaults y: priority=5/,
  },
  'a parameter in a rule is not a node name': {
    commands:
      'up; options check-frequency always; configure; location l a rule -inf: #uname eq param{fake}; verify; show l',
    prints: /param\{fake\}/,
    omits: /referenced node/,
  },
  'deleting a lifetime keeps its constraint': {
    schema: '3.9',
    commands:
      'xml <rsc_order id="o" first="a" then="b"><lifetime><rule id="r" score="1"><date_expression id="e" operation="gt" start="2000-01-01"/></rule></lifetime></rsc_order>; xpath delete //lifetime; show o',
    prints: /order o .*a b/,
  },
  'stopping a clone does not start a resource that shares its meta attributes': {
    commands: `${SHARED}; clone k p; commit; up; resource stop k; configure show q`,
    prints: /primitive q Dummy meta target-role=Stopped/,
  },
  'a group starts although its members share their meta attributes': {
    commands: `${SHARED}; group g p q; commit; up; options manage-children always; resource start g; configure show`,
    prints: /\$id-ref=m .*target-role=Started/,
    omits: /Stopped/,
  },
  'an option that lands under a rule is reported': {
    commands: 'rsc_defaults rule date gt 2090-01-01 priority=1; rsc_defaults resource-stickiness=5',
    prints: /the rule of rsc-options also applies to resource-stickiness/,
  },
  'a mask is restored in an option set without an id': {
    commands: 'rsc_defaults password=one; load update FILE; show rsc-options',
    file: 'rsc_defaults password=****** priority=100',
    prints: /password="\*{6}" priority=100/,
  },
  'a remote connection can come from a template': {
    commands: 'rsc_template t ocf:pacemaker:remote; primitive r @t; commit force; up; node standby r; configure show',
    prints: /node r:remote attributes standby=on/,
  },
  'ms keeps its meta attributes': {
    commands: 'ms m a meta constructor=1 promotable=true; show m',
    prints: /clone m a meta constructor=1 promotable=true $/,
  },
  'valid booleans and patterns get no warning': {
    commands:
      'up; options check-frequency always; configure; primitive p Dummy op monitor interval=10 enabled=0; location l /[[:digit:])]/ 1: n1; verify; show p',
    prints: /enabled=0/,
    omits: /invalid value|regular expression/,
  },
  'a move replaces one to a deleted node': {
    commands: `${expiredMove('gone')}; commit; up; resource move a n1; configure show cli-prefer-a`,
    prints: /inf: n1/,
  },
  'clear removes a move to a deleted node': {
    commands: `${expiredMove('gone')}; commit; up; resource clear a; configure show cli-prefer-a`,
    prints: /object cli-prefer-a does not exist/,
  },
};

for (const [title, { commands, file = '', schema = '4.0', prints, omits }] of Object.entries(CASES)) {
  t.test(title, async (t) => {
    const directory = t.testdir();
    writeFileSync(`${directory}/text`, file);
    const { run, output } = bench(directory, { cib: cibWith(schema) });
    for (const line of ['configure', ...commands.replace('FILE', `${directory}/text`).split('; ')]) await run(line);
    const text = output().replace(/[\s\\]+/g, ' ');
    t.match(text, prints);
    if (omits) t.notMatch(text, omits);
  });
}

t.test('the error for a conflict masks secrets', async (t) => {
  const version = (value: string) => parseXml(cibWith('4.0', `<nvpair id="p" name="password" value="${value}"/>`));
  const merging = mergeConfigurations({ base: version('one'), cib: version('two') }, { cib: version('three') });
  t.match(await merging.catch((error: unknown) => error), {
    details: [/was \*{6}, mine is \*{6}, theirs is \*{6}/],
  });
});
