import { chmodSync } from 'node:fs';
import t from 'tap';
import { within } from '../../../cib/cluster/model/relations.js';
import { unpack } from '../../../cib/cluster/unpack.js';
import { clientOf } from '../../../cib/document/release.js';
import { applyPatch } from '../../../cib/patch/apply.js';
import { readPatchset } from '../../../cib/patch/patchset.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { PacemakerCib } from '../../../lib/clients/pacemaker/cib.js';
import { findPacemaker, installedPacemaker, listsPacemaker } from '../../../lib/clients/pacemaker/commands.js';
import { pacemakerController } from '../../../lib/clients/pacemaker/daemons.js';
import { refuseIgnoredSettings } from '../../../lib/clients/pacemaker/ignored.js';
import { conditionalPatch } from '../../../lib/clients/pacemaker/patch.js';

const cibOf = (featureSets: readonly string[]) =>
  parseXml(`<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" admin_epoch="0" epoch="7" num_updates="4">
    <configuration><resources/></configuration>
    <status>${featureSets.map((set, at) => `<nvpair id="n${at}" name="#feature-set" value="${set}"/>`).join('')}</status>
  </cib>`);

t.test('a patch ignores status updates only if every node accepts that', async (t) => {
  for (const [featureSets, updates] of [
    [['3.16.2', '3.20.1'], undefined],
    [['3.16.2', '3.20.5'], '4'],
    [[], '4'],
  ] as const) {
    const after = cibOf(featureSets);
    after.child('configuration')?.append(parseXml('<tags/>'));
    const source = conditionalPatch(cibOf(featureSets), after)?.child('version')?.child('source');
    t.strictSame([source?.get('epoch'), source?.get('num_updates')], ['7', updates], featureSets.join());
  }
});

t.test('the schema and the feature set are never written', async (t) => {
  for (const name of ['validate-with', 'crm_feature_set'])
    t.throws(() => conditionalPatch(cibOf([]), cibOf([]).set(name, '4.0')), { code: 'ENOTSUP' });
});

t.test('detection', async (t) => {
  const sockets = (...names: string[]) => names.map((name) => `0: 2 0 10000 1 01 77 @${name}@@@\n`).join('');
  t.ok(listsPacemaker(sockets('cib_ro', 'cib_rw', 'lrmd')));
  for (const directory of ['/run', '/var/run'])
    t.ok(listsPacemaker(`77 ${directory}/cib_rw\n78 ${directory}/lrmd\n`), `socket files in ${directory}`);
  t.notOk(listsPacemaker(sockets('cib_ro', 'cib_rw', 'pacemakerd')), "our launcher's sockets for sbd");
  t.equal(findPacemaker({ METRONOME_DIR: '/lab/node1' }), undefined);
});

t.test('a setting that this Pacemaker would ignore is not written', async (t) => {
  const withOption = (version: string, name: string, value = 'false') =>
    parseXml(`<cib><configuration><crm_config><cluster_property_set id="options">
      <nvpair id="version" name="dc-version" value="${version}-a3f4"/><nvpair id="option" name="${name}" value="${value}"/>
    </cluster_property_set></crm_config></configuration></cib>`);
  const change = (version: string, from: string, to: string) => () =>
    refuseIgnoredSettings(withOption(version, from), withOption(version, to));
  t.throws(
    change('3.0.1', 'stonith-enabled', 'fencing-enabled'),
    /3\.0\.1 ignores fencing-enabled: use stonith-enabled/,
  );
  t.throws(change('3.0.2', 'stonith-enabled', 'start-interlock'), /start-interlock needs metronome's daemons/);
  for (const [name, value, ignoring, knowing] of [
    ['no-quorum-policy', 'Fence', ['2.1.8'], ['2.1.9', '3.0.0']],
    ['no-quorum-policy', 'suicide', [], ['2.1.0']],
    ['node-pending-timeout', '1h', ['2.1.6'], ['2.1.7']],
    ['fence-remote-without-quorum', 'true', ['2.1.9', '3.0.0'], ['2.1.10', '3.0.1', '4.0.0']],
  ] as const) {
    const set = (version: string) => () =>
      refuseIgnoredSettings(withOption(version, 'x'), withOption(version, name, value));
    for (const version of ignoring) t.throws(set(version), { message: `${version} ignores ${name}` });
    for (const version of knowing) t.doesNotThrow(set(version));
  }
  t.doesNotThrow(change('3.0.10', 'stonith-enabled', 'fencing-enabled'));
  t.doesNotThrow(change('2.1.5', 'fencing-enabled', 'fencing-enabled'), 'one that is there stops no other change');
  t.doesNotThrow(change('2.1.5', 'fencing-enabled', 'stonith-enabled'));
});

const RUNNING = `<cib crm_feature_set="3.15.0" validate-with="pacemaker-3.7" admin_epoch="0" epoch="7" num_updates="4">
  <configuration>
    <crm_config><cluster_property_set id="o"><nvpair id="v" name="dc-version" value="2.1.4-a3"/></cluster_property_set></crm_config>
    <nodes/><resources><group id="g"><primitive id="check" class="nagios" type="check_tcp"/></group></resources><constraints/>
  </configuration><status><node_state id="1"/></status></cib>`;
const member = (id: string): string => `<primitive id="${id}" class="lsb" type="x"/>`;

t.test('appended members follow hidden ones, and status updates do not outdate a patch before 2.1.5', async (t) => {
  const after = parseXml(RUNNING.replace('</group>', `${member('m')}${member('n')}$&`));
  const patch = conditionalPatch(parseXml(RUNNING), after) as Element;
  t.same(patch.child('version')?.child('source')?.attributeNames(), ['admin_epoch', 'epoch']);
  patch.child('version')?.child('source')?.set('num_updates', '4');
  const whole = parseXml(RUNNING.replace('<primitive', `${member('hidden')}$&`));
  const result = applyPatch(whole, { changes: readPatchset(patch).changes });
  t.match(serialize(result), /"hidden".*"check".*"m".*"n"/);
});

t.test('a change is not sent to an unsupported release, or without the version', async (t) => {
  for (const [text, message] of [
    [RUNNING.replace('2.1.4', '2.0.5'), /Pacemaker 2\.0\.5: 2\.1\.0 or later is required/],
    [RUNNING.replace(/<cib .*>/, '<cib>'), /read xpath:\/cib/],
  ] as const) {
    const client = new PacemakerCib({ user: undefined, run: async () => text });
    t.ok((await client.call({ operation: 'query' })).output);
    await t.rejects(client.call({ operation: 'create', section: 'resources', input: parseXml(member('n')) }), message);
  }
});

t.test('a change of the resource history is sent only if Pacemaker keeps it', async (t) => {
  const history = '<node_state id="1"><lrm id="1"><lrm_rsc_op id="op" op-digest="old"/></lrm></node_state>';
  const input = parseXml('<lrm_rsc_op id="op" op-digest="new"/>');
  for (const [version, help, expected] of [
    ['2.1.6', '', '--patch --xml-pipe'],
    ['3.0.0', '', undefined],
    ['3.0.3', '--update-status', '--patch --xml-pipe --update-status'],
  ] as const) {
    let sent: string | undefined;
    let patch = '';
    const run = async (_: string, args: readonly string[], { input = '' } = {}) => {
      if (args[0] === '--patch') sent = args.join(' ');
      patch = input || patch;
      return args[0] === '--query' ? RUNNING.replace('2.1.4', version).replace('<node_state id="1"/>', history) : help;
    };
    const call = new PacemakerCib({ user: undefined, run }).call({ operation: 'modify', section: 'status', input });
    await (expected ? call : t.rejects(call, /lacks --update-status; nothing was changed/));
    t.equal(sent, expected, version);
    const saved = (await run('cibadmin', ['--query'])).replace('"old"', '"older"').replace(' epoch="7"', ' epoch="8"');
    const pushed = parseXml(saved.replace('</group>', `${member('added')}$&`));
    await new PacemakerCib({ user: undefined, run }).call({ operation: 'replace', input: pushed });
    t.match(patch, '"added"');
    t.notMatch(patch, 'status', `${version}: the status of a pushed CIB is not sent`);
  }
});

t.test('the resources that Pacemaker 2 runs are shown, also beside a reference to a hidden one', async (t) => {
  const dangling = '<constraints><rsc_location id="l" rsc="hidden" node="a" score="1"/></constraints>';
  for (const text of [RUNNING, RUNNING.replace('<constraints/>', dangling)]) {
    const { root } = await upgradeConfigured(parseXml(text));
    t.match(serialize(root), 'class="nagios"');
    t.same(
      unpack(root, { now: 0 }).resources.flatMap((top) => [...within(top)].map(({ id }) => id)),
      ['g', 'check'],
    );
  }
  t.notMatch(serialize((await upgradeConfigured(parseXml(RUNNING), { forOurDaemons: true })).root), 'nagios');
});

t.test('a user name is not taken for the client', async (t) => {
  const clients = ['root', 'cibadmin'].map((name) =>
    clientOf(parseXml(`<cib update-user="root" update-client="${name}"/>`)),
  );
  t.same(clients, ['unknown', 'cibadmin']);
});

t.test("crm_node's exit status for no quorum is an answer", async (t) => {
  const script = '#!/bin/sh\ncase $1 in --quorum) echo 0; exit 106;; --name) echo a;; *) echo 1 a member;; esac';
  const directory = t.testdir({ cibadmin: '', crm_node: script });
  chmodSync(`${directory}/crm_node`, 0o755);
  const commands = installedPacemaker([directory]);
  t.match(commands && (await pacemakerController(commands).nodes()), { self: { name: 'a' }, isQuorate: false });
});
