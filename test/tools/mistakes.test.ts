/** The tools keep Pacemaker's exit status for a mistyped value or name, and warn of it. */
import { writeFileSync } from 'node:fs';
import t from 'tap';
import { CLUSTER_OPTIONS } from '../../cib/options/cluster.js';
import { PRIMITIVE_META } from '../../cib/options/primitive.js';
import { serialize } from '../../cib/xml/serialize.js';
import type { Attributes, AttributeUpdate } from '../../lib/clients/attributes/attributes.js';
import { meta, pairs, primitive } from '../harness/cib.js';
import { CibFile } from '../harness/cib-file.js';
import { runCommandLine } from '../harness/command-line.js';
import type { World } from '../harness/invoke.js';
import { largeCib } from '../harness/large-cib/cib.js';
import { onlineCib } from '../harness/stepped-cluster.js';
import { installAgents, CIB as SITE } from '../integration/docs/help/site.js';

const file = new CibFile({});
t.teardown(() => file.remove());

const CIB = onlineCib({ resources: primitive('web', meta('web', { priority: 1 })) });

function run(line: string, cib = CIB, world: World = {}) {
  writeFileSync(file.path, cib);
  return runCommandLine(line, { ...world, env: { CIB_file: file.path, ...world.env } });
}

const updates: AttributeUpdate[] = [];
const attributes = { update: async (given: AttributeUpdate[]) => void updates.push(...given), close() {} };
const WITH_ATTRD: World = { attributes: attributes as unknown as Attributes };

t.test('every typed option warns of nonsense, and accepts its default and its listed values', async (t) => {
  for (const [{ options }, line] of [
    [CLUSTER_OPTIONS, 'crm_attribute --name NAME --update'],
    [PRIMITIVE_META, 'crm_resource -r web --meta --set-parameter NAME -v'],
  ] as const) {
    for (const { name, type, default: initial, values = [] } of options) {
      const set = (value: string) => run(`${line.replace('NAME', name)} ${value}`);
      if (type !== 'string' && type !== 'version')
        t.match((await set('nonsense')).stderr, `warning: invalid value 'nonsense' for ${name} (`);
      for (const value of initial ? [initial, ...values] : values)
        t.notMatch((await set(value)).stderr, 'invalid value', `${name}=${value}`);
    }
  }
});

t.test('each tool that stores a value checks it', async (t) => {
  for (const [line, good] of [
    ['crm_attribute -n maintenance-mode -v VALUE', 'on'],
    ['crm_attribute -N n1 -t rsc_defaults -n is-managed -v VALUE', 'no'],
    ['crm_attribute -N n1 -t op_defaults -n timeout -v VALUE', '2min'],
    ['crm_attribute -N n1 -n maintenance -v VALUE', 'true'],
    ['crm_attribute -N n1 -l reboot -n standby -v VALUE', 'on'],
    ['crm_attribute -N n1 -z -n cpu -v VALUE', '4'],
    ['crm_standby -N n1 -v VALUE', 'off'],
    ['crm_resource -r web -m -p target-role -v VALUE', 'stopped'],
    ['attrd_updater -n standby -U VALUE', 'on'],
    [`cibadmin -M -X '${meta('web', { priority: 'VALUE' })}' -o resources`, '5'],
    [`cibadmin -M -o crm_config -X '<nvpair id="options-enable-acl" name="enable-acl" value="VALUE"/>'`, 'false'],
    [`cibadmin -C -o rsc_defaults -X '${pairs('meta_attributes', 'd', { critical: 'VALUE' })}'`, 'false'],
  ] as const) {
    const cib = CIB.replace('</constraints>', '</constraints><rsc_defaults/>');
    const ran = await run(line.replace('VALUE', 'ture'), cib, WITH_ATTRD);
    t.match(ran, { code: 0, stderr: /^\w+: warning: invalid value 'ture' for [\w-]+ \(.*\)\n$/ }, line);
    t.ok(file.text.includes('"ture"') || updates.pop()?.value === 'ture', 'it is stored');
    t.match(await run(line.replace('VALUE', good), cib, WITH_ATTRD), { code: 0, stderr: /^$/ }, line);
  }
  for (const line of ['crm_attribute -n batch-limit -v batch-limit+=2', 'crm_resource -r web -p priority -v high'])
    t.notMatch((await run(line)).stderr, 'invalid value', line);
});

t.test('attrd_updater sets the value despite an unusable delay', async (t) => {
  for (const [delay, stderr] of [
    ["''", /^$/],
    ['-1', /warning: --delay is ignored: invalid time '-1'/],
  ] as const) {
    t.match(await run(`attrd_updater -n a -U 7 -d ${delay}`, CIB, WITH_ATTRD), { code: 0, stderr });
    const update = updates.pop();
    t.same([update?.value, update?.dampening], ['7', undefined]);
  }
});

t.test('crm_mon warns of a filter that matches nothing', async (t) => {
  for (const [words, warning] of [
    ['--resource wbe', "crm_mon: warning: unknown resource 'wbe' (did you mean web?)\n"],
    ['--node n3', "crm_mon: warning: unknown node 'n3' (did you mean n1?)\n"],
    ['--resource web --node N1', ''],
  ] as const) {
    const { code, stderr } = await run(`crm_mon -1 ${words}`);
    t.same([code, stderr], [0, warning]);
  }
  t.match((await run('crm_mon -1 --node nosuch', CIB, { terminal: true })).stderr, "unknown node 'nosuch'");
});

t.test('crm_resource --locate --promoted omits the other instances', async (t) => {
  const root = largeCib({ nodes: 3, instances: 3, kind: 'promotable' });
  const id = root.child('configuration')?.child('resources')?.child('clone')?.id;
  const all = (await run(`crm_resource --locate -r ${id}`, serialize(root))).stdout.split(/^/m);
  const promoted = all.filter((line) => line.endsWith(' Promoted\n'));
  t.ok(promoted.length === 1 && all.length > 1);
  t.equal((await run(`crm_resource --locate --promoted -r ${id}`, serialize(root))).stdout, promoted[0]);
  root.child('status')?.children.splice(0);
  t.match(await run(`crm_resource --locate --promoted -r ${id}`, serialize(root)), { stderr: 'is NOT promoted' });
});

t.test('crm_resource --locate ignores --promoted for a resource that is not promotable', async (t) => {
  for (const kind of ['primitive', 'group', 'clone'] as const) {
    const root = largeCib({ nodes: 3, instances: 6, kind: `${kind}s` });
    const line = `crm_resource --locate -Q -r ${root.child('configuration')?.child('resources')?.child(kind)?.id}`;
    const plain = await run(line, serialize(root));
    t.not(plain.stdout, '');
    t.same(await run(`${line} --promoted`, serialize(root)), plain, kind);
  }
  t.match(await run('crm_resource --locate --promoted -r web'), { stderr: 'is NOT running' });
});

t.test('with XML or JSON output, warnings are part of the document', async (t) => {
  for (const [line, warning] of [
    ['attrd_updater -n cpu -U many -z', "invalid value 'many'"],
    ['attrd_updater -n a -U 7 -d -1', '--delay is ignored'],
    ['crm_attribute -n maintenance-mode -v ture', "invalid value 'ture'"],
    ['crm_resource --why -r web -N n1 -N n2', 'more than once'],
    ['crm_resource --locate -rweb', 'Deprecated argument format'],
    ['crm_mon -1 --node n3', "unknown node 'n3'"],
  ] as const) {
    const xml = await run(`${line} --output-as=xml`, CIB, WITH_ATTRD);
    const json = await run(`${line} --output-as=json`, CIB, WITH_ATTRD);
    t.same([xml.code, xml.stderr, json.code, json.stderr], [0, '', 0, ''], line);
    t.match(xml.stdout, new RegExp(`<error>.*${warning}`), line);
    t.match(String(JSON.parse(json.stdout).status.errors), warning, line);
  }
});

t.test('crm_verify --full refuses what a commit would', async (t) => {
  const world = { env: installAgents(t.testdir()) };
  const valid = SITE.replace(
    /<nvpair [^>]*cluster-delay[^>]*>/,
    '<nvpair id="f" name="fencing-enabled" value="false"/>',
  );
  for (const [cib, fault] of [
    [valid, undefined],
    [valid.replace('name="ip"', 'name="ipp"'), /"ipp" is not known \(did you mean ip\?\)/],
    [valid.replace('type="IPaddr2"', 'type="IPaddr3"'), /IPaddr3/],
  ] as const) {
    t.match(await run('crm_verify -L', cib, world), { code: 0, stderr: /^$/ });
    t.equal((await run('crm configure verify', cib, world)).code, fault ? 1 : 0);
    for (const source of ['-L', `-x ${file.path}`])
      t.match(await run(`crm_verify ${source} --full`, cib, world), fault ? { code: 78, stderr: fault } : { code: 0 });
  }
});
