/** The features of metronome-tools beyond plain edits, on two nodes that Debian's Pacemaker runs. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'tap';
import { examplesOf, outputPattern, stable } from '../examples.js';
import { ROOT } from './cluster.js';
import type { DebianHosts } from './hosts.js';
import { installAndStart, PACKAGES as PACEMAKER } from './pacemaker.js';
import { runStages, type Stage } from './scenario.js';

export const PACKAGES = [...PACEMAKER, 'jq'];

/** The manual's lab has other commands and agents. */
const adapted = (text: string): string =>
  text
    .replace(/^crm /, 'mcrm ')
    .replace(/^crm_shadow /, 'metronome crm_shadow ')
    .replaceAll('ocf:metronome:', 'ocf:pacemaker:');

/** Pacemaker records no commands, and archives a change some time after it. */
const withoutAuthors = (text: string): string => stable(text).replace(/ \(USER by .*\)/g, '');

const VERSION = `cibadmin -Q | grep -o -m 1 ' epoch="[0-9]*"'`;

async function removeResources(hosts: DebianHosts, ...ids: readonly string[]): Promise<void> {
  await hosts.run('node1', `mcrm -w resource stop ${ids.join(' ')}; metronome pcs resource delete ${ids.join(' ')}`);
}

const WEB = 'http://127.0.0.1:8224';
const CURL = `curl -s -b /run/jar -c /run/jar -H 'Origin: ${WEB}' -H 'Content-Type: application/json'`;

const STAGES: Record<string, Stage> = {
  async 'Pacemaker runs a resource'(t, hosts) {
    await installAndStart(t, hosts);
    await hosts.run(
      'node1',
      'mcrm -w configure',
      'property stonith-enabled=false\nprimitive app ocf:pacemaker:Dummy\n',
    );
  },
  async 'the examples of shell.md work at the prompt, which follows the cluster like watch'(t, hosts) {
    const examples = examplesOf('docs/shell.md').map(({ command }) => adapted(command));
    const terminal = hosts.terminal('node1', 'mcrm');
    t.teardown(() => terminal.close());
    await terminal.shows('crm(live/node1)# ');
    for (const line of examples.slice(examples.indexOf('configure'), examples.indexOf('commit') + 1))
      await terminal.dialogue([`${line}\r`, /\n.*configure# $/]);
    t.match(terminal.everything, /\[2 staged\] .*plan\n(?:\+ .*\n)+Planned actions:\n +\* Start +queue on node2/);
    await hosts.until('node2', 'crm_resource --wait; crm_resource --locate -r queue', /running on: node2/);
    await terminal.dialogue([`${examples.find((line) => line.includes('ipp='))}\r`, /did you mean ip\?.*# $/s]);

    await hosts.run('node2', 'crm_attribute -n maintenance-mode -v true');
    await terminal.shows(/\[maintenance mode\] .*# $/);
    await terminal.dialogue(['watch status\r', /queue.*\((?:unmanaged|maintenance)/]);
    await hosts.run(
      'node2',
      'crm_attribute -n maintenance-mode -D; crm_resource -r queue -m -p target-role -v Stopped',
    );
    await terminal.shows(/queue.*Stopped \(disabled\)/);
    await removeResources(hosts, 'queue');
  },
  async 'the examples of shadow-copies.md print what the page shows'(t, hosts) {
    const group = readFileSync(join(ROOT, 'examples/lab.crm'), 'utf8').match(/^primitive address .*^group .*?$/ms);
    await hosts.run('node1', 'mcrm configure load update -', adapted(group?.[0] ?? ''));
    for (const example of examplesOf('docs/shadow-copies.md').filter(({ prompt }) => prompt === '$')) {
      const { status, output } = await hosts.attempt('node1', `crm_resource --wait; ${adapted(example.command)}`);
      const pattern = outputPattern(example, (text) => withoutAuthors(adapted(text)));
      t.match(withoutAuthors(output), pattern, example.command);
      t.equal(status === 0, !example.output.includes('ERROR'), 'exit status');
    }
    await hosts.run('node1', 'crm_attribute -N node2 -n rack -D');
    await removeResources(hosts, 'wiki', 'web');
  },
  async 'a plan is what this Pacemaker does, and the migration check finds where we differ'(t, hosts) {
    // Since 3.0, clone-node-max makes a clone unique, so that a node runs more than one instance.
    const edits = 'primitive twin ocf:pacemaker:Dummy\nclone twins twin meta clone-max=4 clone-node-max=2';
    const plan = await hosts.run('node1', 'mcrm -w configure', `${edits}\nimpact\ncommit\n`);
    const running = await hosts.run('node2', 'crm_resource --wait; crm_resource --locate --quiet -r twins');
    const planned = [...plan.matchAll(/Start +twin:\d on (\w+)/g)].map(([, node]) => node);
    t.same(planned.sort(), running.trim().split('\n').sort());
    const differs = planned.length < 4;
    t.equal(plan.includes("from Pacemaker's crm_simulate"), differs);

    const before = await hosts.run('node1', VERSION);
    const { status, output } = await hosts.attempt('node1', 'mcrm -o json cluster migrate --check --inputs 6');
    const { inputs, differences, findings, verdict } = JSON.parse(output).result;
    t.same([status, verdict, inputs.total, inputs.skipped], differs ? [1, 'unsupported', 7, 0] : [0, 'ready', 7, 0]);
    if (differs) t.match([differences[0], findings], [{ input: 'current CIB' }, [{ code: 'interruption' }]]);
    t.equal(await hosts.run('node1', VERSION), before);
    await removeResources(hosts, 'twins');
  },
  async 'what Pacemaker would drop or ignore is reported'(t, hosts) {
    const before = await hosts.run('node1', VERSION);
    const renamed = await hosts.attempt('node1', 'metronome pcs property set fencing-enabled=true');
    t.match(renamed.output, /ignores fencing-enabled: use stonith-enabled; nothing was changed/);
    for (const preview of ['metronome pcs property set', 'mcrm configure property'])
      t.match(await hosts.attempt('node1', `${preview} start-interlock=true --dry-run`), {
        status: 1,
        output: /would be refused: start-interlock needs metronome's daemons/,
      });
    for (const command of ['node delete node2', 'cluster remove -y -c node2'])
      t.match(
        (await hosts.attempt('node1', `mcrm --force ${command}`)).output,
        /cannot remove a node.*nothing was changed/,
      );
    t.equal(await hosts.run('node1', VERSION), before);
    const commented = await hosts.run('node1', 'mcrm configure', 'property batch-limit=9\ncommit comment why\n');
    t.match(commented, /^WARNING: .*Pacemaker does not record comments/);
    t.match(
      await hosts.run('node1', 'CIB_comment=why mcrm configure property batch-limit=0'),
      'CIB_comment is ignored',
    );
  },
  async 'a ticket starts and stops its resource'(t, hosts) {
    const state = () => hosts.run('node2', 'crm_resource --wait; crm_resource --locate -r app');
    await hosts.run('node1', 'mcrm -w configure rsc_ticket licensed licence: app loss-policy=stop');
    t.match(await state(), 'NOT running');
    await hosts.run('node1', 'mcrm --force site ticket grant licence');
    await hosts.until('node2', 'crm_ticket -t licence -G granted', /true/);
    t.match(await state(), 'is running on');
    await hosts.run('node2', 'crm_ticket -t licence --revoke --force');
    await hosts.until('node1', 'mcrm site ticket show licence', /is revoked/);
    await hosts.run('node1', 'mcrm -w configure delete licensed');
  },
  async "Pacemaker's ACLs apply to the caller"(t, hosts) {
    const acls = 'role operator read xpath:/cib write ref:app\nacl_target alice operator\nproperty enable-acl=true\n';
    await hosts.run('node1', 'for user in alice bob; do useradd -m -G haclient $user; done; mcrm configure', acls);
    const as = (user: string, command: string) => hosts.attempt('node1', `su ${user} -c 'mcrm ${command}'`);
    t.match(await as('alice', 'resource meta app set priority 5'), { status: 0 });
    await hosts.until('node2', 'crm_resource -r app -m -g priority', /^5$/m);
    const before = await hosts.run('node1', VERSION);
    t.match(await as('alice', 'node standby node2'), { status: 1, output: /Permission denied; nothing was changed/ });
    t.match(await as('bob', 'configure show'), { status: 1, output: /Permission denied/ });
    t.equal(await hosts.run('node1', VERSION), before);
    await hosts.run('node1', 'crm_attribute -n enable-acl -D');
  },
  async 'the health check reaches all nodes'(t, hosts) {
    const { status, output } = await hosts.attempt('node1', 'mcrm cluster health');
    t.equal(status, 1, 'fencing is off');
    for (const node of hosts.names) t.match(output, `OK      ${node}: pacemaker is active`);
    t.match(output, '[fencing-disabled]');
  },
  async 'the web UI lets the holder of its link in once, and applies a change'(t, hosts) {
    const terminal = hosts.terminal('node1', 'mcrm web --port 8224');
    t.teardown(() => terminal.close());
    const key = /#key=(\w{32})/.exec(await terminal.shows(/#key=\w{32}/))?.[1];
    const post = async (path: string, body: object) =>
      JSON.parse(await hosts.run('node1', `${CURL} -d @- ${WEB}/page/${path}`, JSON.stringify(body)));
    await hosts.run('node1', `echo '[{"token": "t", "username": "bob"}]' > /var/lib/pcsd/pcs_users.conf`);
    t.match(await hosts.run('node1', `curl -s -b token=t ${WEB}/page/state`), 'session has expired', "pcsd's token");
    t.match(await post('login', { key }), { user: 'root', update: { kind: 'view' } });
    t.match(await post('login', { key }), { message: /^Invalid/ });
    const request = { kind: 'commands', lines: ['resource meta app priority=7'] };
    const { digest } = await post('plan', { request });
    t.match(await post('apply', { request, digest }), { revision: /^0\.\d+\.0$/ });
    await hosts.until('node2', 'crm_resource -r app -m -g priority', /^7$/m);
    t.match(await hosts.run('node1', `${CURL} ${WEB}/page/health`), 'fencing-disabled');
    terminal.type('\u0003');
    await hosts.until('node1', `! curl -s ${WEB}`);
  },
};

export const shellOnPacemaker = (t: Test): Promise<void> => runStages(t, { count: 2, packages: PACKAGES }, STAGES);
