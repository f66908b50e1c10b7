import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { Runner } from '../../../../lib/hosts/runner.js';
import { localRunner } from '../../../lib/agents/local-runner.js';
import { type BenchOptions, bench, CONFIGURE } from '../../harness.js';

const ACTIONS = ['start', 'stop', 'promote', 'migrate_to', 'validate-all'];
const AGENT = `#!/bin/sh
[ "$1" != monitor ] || exit 7
[ "$1" = meta-data ] || { echo "$OCF_RESOURCE_INSTANCE x=$OCF_RESKEY_x"; exit; }
echo '<resource-agent name="A"><version>1</version>
<parameters><parameter name="x"><content type="string"/></parameter></parameters>
<actions>${ACTIONS.map((name) => `<action name="${name}" timeout="30"/>`).join('')}</actions></resource-agent>'
`;

function configure(t: Test, options: BenchOptions = {}) {
  const directory = t.testdir();
  const agents = join(directory, 'ocf', 'resource.d', 'heartbeat');
  mkdirSync(agents, { recursive: true });
  writeFileSync(join(agents, 'A'), AGENT, { mode: 0o755 });
  const starts: string[] = [];
  const run: Runner['run'] = async (host, argv, input) => {
    const ran = await localRunner({}).run(host, argv, input);
    if (String(input).includes('/A start ')) starts.push(`${host} ${ran.stdout.trim()}`);
    return ran;
  };
  const shell = bench(directory, { outside: { runner: { ...localRunner({}), run } }, ...options });
  shell.session.stack.push(CONFIGURE);
  const output = async (...lines: string[]): Promise<string> => {
    await shell.run(...lines);
    return shell.output().replaceAll(' \\\n\t', ' ');
  };
  return { output, starts, file: join(directory, 'file.crm') };
}

const racks = [1, 2, 3, 4, 5].map((rack) => `attr:rack=${rack} f f`).join(' ');

const CASES: Readonly<Record<string, readonly [commands: string, expected: RegExp]>> = {
  'fencing levels stay within 1 to 9': [
    `primitive f stonith:fence_x; fencing_topology ${racks}; show xml fencing_topology`,
    /target-value="5" index="2"/,
  ],
  "nodeutil selects the node's utilization": [
    'role r deny nodeutil:alpha; show r; show xml r',
    /deny nodeutil:alpha\n.*"\/\/nodes\/node\[@uname='alpha'\]\/utilization"/s,
  ],
  'an ACL shortcut needs its values': ['role r deny meta:vip:', /Missing argument to ACL shortcut meta/],
  'set takes an id with dots': ['primitive a.0.0.1 A x=1; set a.0.0.1.x 2; show a.0.0.1', /x=2/],
  'set takes a name with dots': ['node alpha attributes a.b=1; set alpha.a.b 2; show alpha', /a\.b=2/],
  "set prefers a container's own attribute": [
    'primitive a A meta priority=1; group g a meta priority=2; set g.priority 5; show a g',
    /priority=1.*priority=5/s,
  ],
  'set names the member that it changes': ['group g vip; set g.ip 10.0.0.2', /changed that of its member vip/],
  'set refuses an unknown operation option': ['set vip.monitor.timout 1', /invalid operation option 'timout'/],
  'node ignores the case of an existing name': ['node ALPHA attributes x=1; show alpha', /x=1/],
  'the former id of an alert can be reused': [
    'alert a /x to b; rename a z; alert a /x to c; commit; show a',
    /^(?!.*ERROR).*"c"/s,
  ],
  'committing a temporary copy returns to the live CIB with the staged edits': [
    'cib new; tag s vip; commit; tag t vip; cib commit; commit; cib use; show type:tag',
    /tag s vip\ntag t vip\n$/,
  ],
  'set refuses an invalid XML name': ['set vip.monitor.a<b 1', /Invalid path/],
  "default-timeouts keeps a template's settings": [
    'rsc_template t A meta allow-migrate=yes op stop timeout=9 on-fail=block; primitive a @t; default-timeouts a; show a',
    /op stop timeout=30 on-fail=block.*op migrate_to/,
  ],
  'default-timeouts takes effect with shared operations': [
    'primitive a A operations $id=o op stop timeout=9; primitive b A operations $id-ref=o; default-timeouts b; show a b',
    /stop timeout=9.*primitive b A op stop timeout=30/s,
  ],
  'default-timeouts covers a promotable group': [
    'primitive a A; group g a; clone c g meta promotable=true; default-timeouts a; show a',
    /op promote/,
  ],
  'validate-all passes the id and the effective parameters': [
    'primitive a A params x=1 params rule #uname eq beta x=2; validate-all a',
    /INFO: a x=1/,
  ],
  'rsctest names the nodes that it tested': ['primitive a A; rsctest a beta', /a: started and stopped on beta\n/],
  'rsctest needs a node': ['primitive a A; erase nodes; rsctest a', /ERROR: .*no node is configured/],
  'get_property evaluates rules': [
    'property w: rule date gt 2090-01-01 maintenance-mode=true; get_property maintenance-mode',
    /^false$/m,
  ],
  'get_property knows both names of an option': ['get_property fencing-enabled', /^false\n$/],
  'a trailing comment is refused': ['primitive a A meta priority=1 # target-role=Stopped', /line of its own/],
  "select ends a recipient's attributes": [
    'alert a /a to r meta timeout=5 select fencing; show xml a',
    /<select_fencing/,
  ],
  'a score attribute may have any name': ['location l vip rule constructor: defined x; show l', /rule constructor: /],
  'the case of a node type is ignored': ['node r:REMOTE; show r', /^node r:remote/],
  'a meta attribute of a group is not set on just one member': [
    'group g vip web; set web.meta.maintenance false; set g.maintenance true',
    /ambiguous: use `set g.meta.maintenance true` or `set web.meta.maintenance true`/,
  ],
  'a clone stands for its only primitive': [
    'clone c web; set web.meta.priority 1; set c.priority 2; show web',
    /meta priority=2/,
  ],
  'an option set has a score': [
    'rsc_defaults office: priority=1; set office.@score 2; show flat office; show xml office',
    /office.@score.+2.*<meta_attributes id="office" score="2">/s,
  ],
  'a set with a rule has a score': [
    'primitive a A params $id=s rule site eq b x=2; set a.s.@score 2; show xml a',
    /<instance_attributes id="s" score="2">/,
  ],
  'an unknown attribute does not become an option': ['set rsc_defaults.@score 2', /ERROR/],
  'the deletion of an emptied bundle is reported': [
    'bundle box podman image=x network control-port=3121 primitive web; delete web',
    /hanging bundle:box deleted/,
  ],
  'a promotable bundle can be demoted': [
    'primitive a A; bundle box podman image=x promoted-max=1 network control-port=3121 primitive a; commit force; up; resource demote box; configure show box',
    /meta target-role=Unpromoted/,
  ],
  'a date range may be open at one end': [
    'location l vip rule -inf: date in start=2090-01-01 or date in end=2001-01-01; commit; show l',
    /^location l vip rule -inf: date in start=2090-01-01 or date in end=2001-01-01/m,
  ],
  'a duration alone is no date range': ['location l vip rule -inf: date in hours=1', /Expected at least 2/],
  "a unit's instance may contain colons": [
    'primitive d systemd:scrub@pool:a:b; show d; show xml d',
    /primitive d systemd:scrub@pool:a:b.*class="systemd" type="scrub@pool:a:b"/s,
  ],
  'a name that ends in force does not force': ['cib new workforce; cib use; cib new workforce', /failed to create/],
  'a temporary copy is deleted on leaving it for a new one': ['cib new; cib new x; cib list', /created\nx\n$/],
};

for (const [title, [commands, expected]] of Object.entries(CASES)) {
  t.test(title, async (t) => t.match(await configure(t).output(...commands.split('; ')), expected));
}

t.test("rsctest and maintenance action pass each node's parameters", async (t) => {
  const { output, starts } = configure(t);
  await output(
    'node beta attributes site=b',
    'rsc_template t A params $id=shared x=1',
    'primitive a @t params rule site eq b x=2',
    'primitive b A params $id-ref=shared',
    'rsctest a',
    'rsctest b beta',
  );
  t.same(starts, ['alpha a x=1', 'beta a x=2', 'beta b x=1']);
  t.match(await output('property maintenance-mode=true', 'commit', 'up', 'maintenance action a validate-all'), 'a x=1');
});

t.test('apply intersects selectors with `and`', async (t) => {
  const { output, file } = configure(t);
  writeFileSync(file, 'location l vip 5: beta\n');
  await output('location other web 1: beta', 'commit', `apply ${file} type:location and related:vip l`);
  t.equal(await output('show type:location'), 'location l vip 5: beta\nlocation other web 1: beta\n');
});

t.test('apply refuses an unknown option', async (t) => {
  const { output, file } = configure(t);
  writeFileSync(file, 'tag t vip\n');
  for (const option of ['--dryrun', '-n', '\u2013plan'])
    t.match(await output(`apply ${file} ${option}`), `Unknown option ${option}`);
  t.equal(await output('show type:tag'), '');
});

t.test('apply keeps the position of a new group member', async (t) => {
  const { output, file } = configure(t);
  const group = '<group id="g"><primitive id="a" class="systemd" type="a"/>';
  const meta = '<meta_attributes id="m"><nvpair id="p" name="priority" value="1"/></meta_attributes>';
  await output('primitive b A', `xml ${group}${meta}</group>`, `save ${file}`, 'commit');
  writeFileSync(file, readFileSync(file, 'utf8').replace('group g a', 'group g b a'));
  t.notMatch(await output(`apply ${file}`), 'overwrites', 'edits that were saved while staged are not later changes');
  t.match(await output('show g'), 'group g b a ');
});

t.test('edit changed opens only the staged objects', async (t) => {
  let text = '';
  const edit = (file: string): void => {
    text = readFileSync(file, 'utf8');
  };
  await configure(t, { edit }).output('tag t vip', 'edit changed');
  t.match(text, 'tag t vip');
  t.notMatch(text, 'primitive');
});
