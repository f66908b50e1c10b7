import { chmodSync } from 'node:fs';
import t, { type Test } from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import type { InstalledScheduler } from '../../../lib/clients/cib/capabilities.js';
import { checkMigration } from '../../../lib/migration-check/check.js';
import { configurationFindings } from '../../../lib/migration-check/findings.js';
import { replay } from '../../../lib/migration-check/replay.js';
import { reportSource } from '../../../lib/migration-check/sources.js';
import { checkLines } from '../../../lib/migration-check/text.js';
import { checkFirst } from '../../../shell/levels/cluster/migrate-check.js';
import { meta, primitive } from '../../harness/cib.js';
import { commandOf, type Placed, problemsOf } from '../../shell/answer/validate.js';
import { bench } from '../../shell/harness.js';
import { fakeCluster } from '../hosts/fake.js';

const APP = '<primitive id="app" class="ocf" provider="pacemaker" type="Dummy"/>';

const cibOf = (resources: string, root = '') =>
  `<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" execution-date="86400" ${root}>
  <configuration>
    <crm_config><cluster_property_set id="options">
      <nvpair id="fencing" name="stonith-enabled" value="false"/><nvpair id="version" name="dc-version" value="2.1.5-a3f4"/>
    </cluster_property_set></crm_config>
    <nodes><node id="1" uname="node1"/></nodes><resources>${resources}</resources><constraints/>
  </configuration>
  <status><node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/></status>
</cib>`;

const reportIn = (t: Test, cib: string, pengine: Record<string, string>): string =>
  t.testdir({ 'report.summary': '', node1: { 'cib.xml': cib, pengine: { ...pengine, 'pe-input.last': '3' } } });

t.test('what is not supported', async (t) => {
  const meta = '<meta_attributes id="m"><nvpair id="n" name="remote-node" value="guest1"/></meta_attributes>';
  for (const [resources, expected] of [
    [APP, []],
    ['<primitive id="a" class="nagios" type="check_ping"/>', ['class']],
    ['<template id="t" class="upstart" type="job"/><group id="g"><primitive id="a" template="t"/></group>', ['class']],
    ['<primitive id="a" class="ocf" provider="pacemaker" type="remote"/>', ['remote-node']],
    [`<template id="t" class="lsb" type="vm">${meta}</template><primitive id="a" template="t"/>`, ['remote-node']],
    [`<bundle id="b"><podman image="i"/>${APP}</bundle>`, ['bundle']],
    ['<bundle id="b"><rkt image="i"/></bundle>', ['bundle']],
    ['<bundle id="b"><podman image="i"/></bundle>', []],
  ] as const) {
    const codes = configurationFindings(parseXml(cibOf(resources))).map(({ code }) => code);
    t.strictSame(codes, expected, resources);
  }
  t.match(configurationFindings(parseXml(cibOf('', 'remote-tls-port="9898"'))), [
    { level: 'warning', code: 'remote-cib' },
  ]);
});

t.test('each input agrees, differs or is reported as not compared', async (t) => {
  const inputs = { 'pe-input-0': cibOf(APP), 'pe-input-1': cibOf(''), 'pe-error-0': 'damaged' };
  // This Pacemaker always starts `app`.
  const simulate = async () =>
    '<result><actions><rsc_action action="start" resource="app" node="node1"/></actions></result>';
  const source = reportSource(reportIn(t, cibOf(APP), inputs));
  const request = {
    source,
    installed: { version: '2.1.5', scheduler: { simulate } },
    now: 0,
    progress() {},
  };
  t.match(checkLines(await checkMigration({ ...request, limit: Infinity })), [
    'Replayed 4 scheduler inputs through metronome and Pacemaker 2.1.5: 2 agree, 1 differ, 1 not compared',
    'node1:pe-input-1 (1970-01-02 00:00:00 UTC) differs:',
    '  only Pacemaker: Start    app on node1',
    /^WARNING: a report does not show/,
    /^WARNING: not compared: node1:pe-error-0: /,
    /^Verdict: nothing prevents a migration, but review/,
  ]);
  t.match((await checkMigration({ ...request, limit: 1 })).inputs, { total: 2, omitted: 2 });
});

t.test('after a migration back, the inputs that metronome saved are left out', async (t) => {
  const ours = cibOf(APP).replace('2.1.5-a3f4', '3.0.2-metronome-0.5.0');
  const installed = { version: '2.1.5', scheduler: { simulate: async () => '<result><actions/></result>' } };
  const check = (oldestFirst: string[], limit: number, cib = cibOf('')) => {
    const inputs = oldestFirst.map((text, written) => ({ name: `${written}`, written, read: async () => text }));
    const source = { cib: parseXml(cib), isReport: false, inputs, findings: [] };
    return checkMigration({ source, installed, limit, now: 0, progress() {} });
  };
  const saved = [cibOf(''), cibOf(''), ...Array(5).fill(ours), cibOf('')];
  t.has(await check(saved, Infinity), { inputs: { total: 4, agree: 4, omitted: 0 }, verdict: 'ready' });
  t.has(await check(saved, 2), { inputs: { total: 3, agree: 3, omitted: 1 } }, 'they do not count for the limit');
  t.match(await check([ours], Infinity), { findings: [{ text: 'no saved scheduler inputs' }], verdict: 'review' });
  t.has(await check([ours], Infinity, ours), { inputs: { total: 2 } }, 'a cluster that runs metronome keeps them');
});

t.test('an unsupported cluster fails the command, also without a Pacemaker to compare with', async (t) => {
  const report = reportIn(t, cibOf(`${APP}<primitive id="ping" class="nagios" type="check_ping"/>`), {});
  const shell = bench(report, { options: { format: 'json' } });
  const line = `cluster migrate --check --pacemaker ${report} ${report}`;
  t.notOk(await shell.run(line));
  const answer = JSON.parse(shell.stdout());
  t.match(answer.result, { verdict: 'unsupported', inputs: { total: 1, agree: 0, skipped: 1 } });
  t.same(problemsOf(answer, (await commandOf(line)) as Placed), []);
});

t.test("a promotion that is part of Pacemaker's move is not listed as ours alone", async (t) => {
  const meta = '<meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>';
  const score = '<instance_attributes id="a"><nvpair id="s" name="master-app" value="5"/></instance_attributes>';
  const cib = cibOf(`<clone id="c">${meta}${APP}</clone>`).replace('uname="node1"/>', `uname="node1">${score}</node>`);
  for (const [role, ours] of Object.entries({ Promoted: [], Unpromoted: ['Promote'] })) {
    const move = `<rsc_action action="move" resource="app:1" role="Unpromoted" next-role="${role}" source="node2" dest="node1"/>`;
    const scheduler = {
      simulate: async () => `<result><actions>${move}</actions></result>`,
    } as unknown as InstalledScheduler;
    const result = await replay(parseXml(cib), { now: 86_400_000, sanitized: false }, scheduler);
    t.same(result.kind === 'differs' && result.metronome.map(({ what }) => what), ours);
  }
});

t.test('settings whose meaning changes are reported although the schedulers agree', async (t) => {
  const app = (values: Record<string, string | number>) => primitive('app', meta('app', values));
  const clone = (values: Record<string, string | number>) => `<clone id="c">${meta('c', values)}${APP}</clone>`;
  const bundle = (network: string) => `<bundle id="b"><podman image="i" replicas-per-host="2"/>${network}</bundle>`;
  const changes = async (cib: string) => {
    const source = { cib: parseXml(cib), isReport: false, inputs: [], findings: [] };
    const { findings } = await checkMigration({ source, installed: undefined, limit: 0, now: 0, progress() {} });
    return findings.flatMap(({ code, text }) => (code === 'behaviour' ? text : [])).join('\n');
  };
  for (const [resources, expected] of [
    [app({ 'migration-threshold': -1 }), /^app has a negative migration-threshold.*$/],
    [clone({ 'migration-threshold': '-INFINITY', 'clone-max': 2 }), /^app has a negative migration-threshold.*$/],
    [app({ 'migration-threshold': 0 }), /^$/],
    [clone({ 'clone-node-max': 2, 'target-role': 'Stopped' }), /^clone c .*globally-unique=false$/],
    [clone({ 'clone-node-max': 2, 'globally-unique': 'true' }), /^$/],
    [app({ 'restart-type': 'restart' }), /Dropping restart-type/],
    [bundle('<network ip-range-start="fd00::1"/>'), /b-ip-fd00\.\.1 .*b-ip-fd00::1/],
    [bundle('<network ip-range-start="10.0.0.1"/>'), /^$/],
  ] as const) {
    t.match(await changes(cibOf(resources)), expected, resources);
    t.equal(await changes(cibOf(resources).replace('2.1.5', '3.0.1')), '', 'not on Pacemaker 3');
  }
});

t.test('no --yes accepts a difference that nobody has read', async (t) => {
  const cib = cibOf(APP, 'remote-tls-port="1234"');
  const directory = t.testdir({ cibadmin: `#!/bin/sh\necho '${cib}'\n` });
  chmodSync(`${directory}/cibadmin`, 0o755);
  for (const [isOfCommand, yes] of [
    [true, false],
    [false, true],
  ] as const) {
    const { session } = bench(directory, { options: { yes } });
    const setup = { runner: fakeCluster([], undefined, directory).runner, note() {} };
    const checked = checkFirst(session, setup, { directory, limit: 0, quiet: true }, isOfCommand);
    await t.rejects(checked, { message: /would behave differently/ });
  }
});
