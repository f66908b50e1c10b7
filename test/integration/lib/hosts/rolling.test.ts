/** `patch`, `upgrade` and `migrate` are interrupted after each change, in each of three ways, and then run again. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { CibError } from '../../../../cib/result/error.js';
import type { Setup } from '../../../../lib/hosts/setup.js';
import { patchCluster } from '../../../../lib/patching/patch.js';
import { migrate } from '../../../../lib/setup/migration/migrate.js';
import { upgrade } from '../../../../lib/setup/upgrade/upgrade.js';
import { interruptible } from '../../../../shell/interruption.js';
import { setupFor } from '../../../../shell/levels/cluster/host-engine.js';
import { pairs } from '../../../harness/cib.js';
import { repository } from '../../../harness/repository.js';
import { scaled } from '../../../harness/scale.js';
import { type FakeNode, LOCK } from '../../../lib/hosts/fake.js';
import { type Layout, NAMES } from '../../../lib/hosts/site.js';
import { INSTALLED, PACEMAKER, PREVIOUS, REDIRECTION, RunningSite, SCHEDULED_SHUTDOWN } from './running-site.js';

const PAIR: Layout = { members: ['host', 'beta'], hasDevice: true };
const LAYOUTS = [PAIR, { members: NAMES }, { members: PAIR.members }].slice(0, scaled(1));
const FAULTS = ['Ctrl-C', 'death', 'peer loss'] as const;

interface Operation {
  readonly name: string;
  /** The stack that runs before it. */
  readonly initial: string;
  run(setup: Setup): Promise<void>;
}

const patching = (isReboot: boolean): Operation => ({
  name: 'patch',
  initial: INSTALLED,
  run: (setup) => patchCluster(setup, { patch: { command: 'true', isReboot }, timeoutSeconds: 3 }),
});
const PATCH = patching(true);
const ABORT: Operation = { ...PATCH, run: (setup) => patchCluster(setup, { patch: undefined, timeoutSeconds: 3 }) };
const UPGRADE: Operation = {
  name: 'upgrade',
  initial: PREVIOUS,
  run: (setup) => upgrade(setup, { prefix: '/opt/metronome', nodes: [], isBack: false }),
};
const MIGRATE: Operation = {
  name: 'migrate',
  initial: PACEMAKER,
  run: (setup) =>
    migrate(setup, { name: 'Pacemaker', directory: PACEMAKER }, { name: 'metronome', directory: INSTALLED }, false),
};
const OPERATIONS = [PATCH, UPGRADE, MIGRATE];

const directory = t.testdir();
const clusterFor = ({ initial }: Operation, layout = PAIR): RunningSite => new RunningSite(directory, layout, initial);
const isLocked = ({ members }: RunningSite): boolean => members.some(({ files }) => files.has(LOCK));

/** @returns the error, if there is one */
async function run({ site }: RunningSite, operation: Operation, dryRun = false): Promise<string | undefined> {
  try {
    const { session } = site.shell;
    const act = async () => operation.run(await setupFor(session, { yes: true, quiet: false, dryRun }));
    await session.withEffect(dryRun ? 'inspects' : 'acts', act);
    return undefined;
  } catch (error) {
    if (error instanceof CibError) return [error.message, ...error.details].join('\n');
    if (site.isDead) return 'killed';
    throw error;
  }
}

/**
 * @param isDue asked after each change
 * @returns whether the command got as far as the fault
 */
async function interrupt(
  cluster: RunningSite,
  operation: Operation,
  fault: (typeof FAULTS)[number],
  isDue: () => boolean,
): Promise<boolean> {
  const { site } = cluster;
  const peer = site.shell.node('beta');
  let isReached = false;
  const { result, cancel } = interruptible(() => run(cluster, operation));
  site.onChange = () => {
    if (isReached || !isDue()) return;
    isReached = true;
    if (fault === 'Ctrl-C') void cancel();
    site.isDead = fault === 'death';
    if (fault === 'peer loss') site.crash(peer);
  };
  const error = await result;
  assert(isReached || !error, error);
  // Parallel requests of a dead command must end before the next command begins.
  await new Promise(setImmediate);
  site.onChange = () => {};
  site.isDead = false;
  if (peer.down) cluster.boot(peer);
  assert(fault === 'death' || !isLocked(cluster), 'the lock is released');
  site.orphanLocks();
  return isReached;
}

function checkResult(cluster: RunningSite, operation: Operation): void {
  const { site, members, rebooted } = cluster;
  const names = members.map(({ name }) => name).sort();
  assert.deepEqual([...site.losses, ...cluster.harm, ...cluster.standby], []);
  assert.deepEqual(site.withQuorum(), names);
  assert(!isLocked(cluster), 'no lock is left');
  assert(!cluster.isInMaintenance && cluster.holder, 'the resource runs and is managed');
  assert(!cluster.options.has('migration') && !cluster.options.has('cluster-patch'), 'no record is left');
  assert.deepEqual(cluster.patched.toSorted(), operation === PATCH ? names : []);
  for (const member of members) {
    const { name, files } = member;
    const { total, expected } = site.shell.votes.count(member);
    assert.equal(total, expected, `${name} has all votes`);
    assert.deepEqual([cluster.daemons.get(name), cluster.pcsd.get(name)], [INSTALLED, INSTALLED]);
    assert(rebooted.includes(name) || cluster.scored.has(name), `${name} has rebooted or kept its attribute`);
    assert.equal(files.has(REDIRECTION), operation === MIGRATE, `the commands of ${name} reach its daemons`);
  }
  const settings = members.map(({ files }) => String([...files].filter(([path]) => path.startsWith('/etc/')).sort()));
  assert.equal(new Set(settings).size, 1, 'equal files');
}

for (const layout of LAYOUTS)
  for (const operation of OPERATIONS)
    t.test(`${operation.name} on ${JSON.stringify(layout)}`, async (t) => {
      for (const fault of FAULTS) {
        let at = 1;
        for (let isReached = true; isReached; at++) {
          const cluster = clusterFor(operation, layout);
          let changes = 0;
          try {
            isReached = await interrupt(cluster, operation, fault, () => ++changes === at);
            // After its end, the same patch command would begin a new run.
            const isOver = cluster.patched.length > 0 && !cluster.options.has('cluster-patch');
            const error = await run(cluster, isOver ? ABORT : operation);
            assert(!error || error === 'metronome is already running', error);
            checkResult(cluster, operation);
          } catch (error) {
            t.fail(`${fault} after change ${at}: ${(error as Error).message}\n${cluster.site.shell.output()}`);
            break;
          }
        }
        t.ok(at > 15, `${fault} at ${at - 2} points`);
      }
    });

t.test('Ctrl-C returns the cluster to the former daemons, unless new ones may start', async (t) => {
  const hasStopped = ({ services }: FakeNode): boolean => !services.get('pacemaker')?.active;
  const cases: [Operation, (cluster: RunningSite) => boolean][] = [
    [UPGRADE, ({ isInMaintenance }) => isInMaintenance],
    [MIGRATE, ({ isInMaintenance }) => isInMaintenance],
    [MIGRATE, ({ members }) => members.some(hasStopped)],
    [MIGRATE, ({ members }) => members.every(hasStopped)],
  ];
  for (const [operation, isDue] of cases) {
    const cluster = clusterFor(operation);
    await interrupt(cluster, operation, 'Ctrl-C', () => isDue(cluster));
    t.same(
      [[...cluster.daemons.values()], [...cluster.options.keys()], cluster.scored.size, [...cluster.harm]],
      [[operation.initial, operation.initial], ['stonith-enabled'], 2, []],
    );
  }
});

t.test('a node keeps its vote if a peer is lost while its Pacemaker stops', async (t) => {
  const cluster = clusterFor(PATCH, { members: NAMES });
  const { services } = cluster.site.shell.node('gamma');
  t.ok(await interrupt(cluster, PATCH, 'peer loss', () => !services.get('pacemaker')?.active));
  t.same([cluster.site.losses, cluster.patched, [...cluster.standby]], [[], ['beta'], []]);
  t.ok(services.get('pacemaker')?.active, 'it is back in service');
});

t.test('one of two nodes does not take over if its peer is lost while its Pacemaker stops', async (t) => {
  for (const layout of [PAIR, { members: PAIR.members }]) {
    const cluster = clusterFor(PATCH, layout);
    const { services } = cluster.site.shell.node('host');
    t.ok(await interrupt(cluster, PATCH, 'peer loss', () => !services.get('pacemaker')?.active));
    t.same(
      [cluster.daemons.has('host'), services.get('corosync')?.active, [...cluster.standby]],
      [false, false, ['host']],
    );
  }
});

t.test('a run fails at once if the votes are unknown after Pacemaker stops, and can be resumed', async (t) => {
  const cluster = clusterFor(PATCH, { members: NAMES });
  const { runner, node } = cluster.site.shell;
  const { run: execute } = runner;
  runner.run = async (host, argv, input) => {
    if (node('beta').services.get('pacemaker')?.active || !String(argv).includes('quorumtool'))
      return execute(host, argv, input);
    runner.run = execute;
    throw new CibError('ENOTCONN', 'no route');
  };
  t.match(await run(cluster, PATCH), /no route.*resume/s);
  t.same([node('beta').services.get('corosync')?.active, cluster.patched], [true, []]);
  t.equal(await run(cluster, PATCH), undefined);
  t.doesNotThrow(() => checkResult(cluster, PATCH));
});

t.test('a dry run changes nothing', async (t) => {
  for (const operation of [PATCH, UPGRADE]) {
    const cluster = clusterFor(operation);
    cluster.site.onChange = () => t.fail(`${operation.name} changed a host`);
    t.equal(await run(cluster, operation, true), undefined);
    t.match(cluster.site.shell.output(), /Plan: .*beta.*host/s);
  }
});

t.test('none of them begins during a patch run', async (t) => {
  for (const operation of OPERATIONS) {
    const cluster = clusterFor(operation);
    cluster.site.shell.node('beta').files.set(LOCK, Buffer.from('beta 77 patch 1'));
    cluster.site.onChange = () => t.fail(`${operation.name} changed a host`);
    for (const isDryRun of [false, true])
      t.equal(await run(cluster, operation, isDryRun), 'Another patch is running on beta (process 77)');
  }
});

t.test('the next node is not patched before a scheduled reboot', async (t) => {
  const cluster = clusterFor(PATCH);
  const beta = cluster.site.shell.node('beta');
  beta.files.set(SCHEDULED_SHUTDOWN, Buffer.from('MODE=reboot'));
  t.match(await run(cluster, patching(false)), /^Cannot patch beta: .* waiting for the scheduled reboot.*--abort/s);
  t.same([cluster.patched, cluster.site.withQuorum()], [['beta'], ['host']]);
  cluster.boot(beta);
  t.same([await run(cluster, patching(false)), cluster.patched], [undefined, ['beta', 'host']]);
});

t.test('--reboot does not begin if the successor depends on a forwarded SSH agent', async (t) => {
  const cluster = clusterFor(PATCH);
  cluster.hostname = hostname();
  cluster.override = (argv) =>
    argv.join(' ').startsWith('env -u SSH_AUTH_SOCK ') ? { status: 1, stderr: 'Permission denied\n' } : undefined;
  t.match(await run(cluster, PATCH), /^beta: .* without an SSH agent\nPermission denied$/);
  t.same([cluster.patched, [...cluster.options.keys()]], [[], ['stonith-enabled']]);
});

/** What a command had left on these simulated hosts when it was killed. */
interface Remains {
  readonly options: Record<string, string>;
  readonly standby: string[];
  readonly patched: string[];
  readonly nodes: Record<string, { readonly stopped: string[]; readonly files: Record<string, string> }>;
}

for (const release of ['7bf8c117', 'd352b256'])
  t.test(`what release ${release} began is finished`, async (t) => {
    const fixture = join(repository(import.meta.dirname), `test/golden/stores/operations-${release}.json`);
    for (const operation of OPERATIONS) {
      const { options, standby, patched, nodes }: Remains = JSON.parse(readFileSync(fixture, 'utf8'))[operation.name];
      const cluster = clusterFor(operation);
      const { node, output } = cluster.site.shell;
      for (const [name, value] of Object.entries(options)) cluster.options.set(name, value);
      for (const name of standby) cluster.standby.add(name);
      cluster.patched.push(...patched);
      cluster.react();
      cluster.writeCib(node('host'));
      for (const [name, { stopped, files }] of Object.entries(nodes)) {
        for (const unit of stopped) node(name).services.set(unit, { active: false, enabled: true });
        for (const [path, text] of Object.entries(files)) node(name).files.set(path, Buffer.from(text));
      }
      t.equal(await run(cluster, operation), undefined);
      t.match(output(), 'Resuming');
      t.doesNotThrow(() => checkResult(cluster, operation), operation.name);
    }
  });

t.test('no daemon stops while another property set could override maintenance mode', async (t) => {
  const pair = '<nvpair id="window-mode" name="maintenance-mode" value="true"/>';
  const rule = '<rule id="r" score="0"><date_expression id="d" operation="lt" end="2020-01-01"/></rule>';
  for (const operation of [UPGRADE, MIGRATE])
    for (const content of [rule + pair, pair]) {
      const cluster = clusterFor(operation);
      if (content === pair) cluster.options.set('maintenance-mode', 'false');
      cluster.otherSets = `<cluster_property_set id="window">${content}</cluster_property_set>`;
      t.match(await run(cluster, operation), /maintenance-mode depends on a rule or is set more than once .*window/);
      t.same([...cluster.daemons.values()], [operation.initial, operation.initial]);
    }
});

t.test('maintenance mode is not set behind a rule of the default property set', async (t) => {
  const cluster = clusterFor(UPGRADE);
  const rule = '<rule id="r" score="0"><date_expression id="d" operation="lt" end="2020-01-01"/></rule>';
  cluster.otherSets = `<cluster_property_set id="cib-bootstrap-options">${rule}</cluster_property_set>`;
  const dryRun: Operation = { ...UPGRADE, run: (setup) => UPGRADE.run({ ...setup, isDryRun: true }) };
  for (const operation of [dryRun, UPGRADE]) t.match(await run(cluster, operation), /depends on a rule/);
});

t.test('upgrade stops at a BMC with several targets, and at one without any that a node needs', async (t) => {
  const bmc = (id: string, list = ''): string => {
    const parameters = pairs('instance_attributes', id, { ip: '192.0.2.1', ...(list && { pcmk_host_list: list }) });
    return `<primitive id="${id}" class="stonith" type="fence_ipmilan">${parameters}</primitive>`;
  };
  const complete = bmc('first', 'host') + bmc('second', 'beta');
  const cases: readonly (readonly [devices: string, hasFencing: boolean, refusal: RegExp | undefined])[] = [
    [bmc('odd', 'host beta'), true, /^Cannot upgrade: odd .*one target \(it has host, beta\).*set pcmk_host_list/],
    [complete + bmc('odd', 'host beta'), true, /^Cannot upgrade: odd .*exactly one target/],
    [bmc('first', 'host') + bmc('odd'), true, /^Cannot upgrade: odd .*until it has a target/],
    [complete + bmc('odd'), true, undefined],
    [bmc('odd'), false, undefined],
  ];
  for (const [devices, hasFencing, refusal] of cases) {
    const cluster = clusterFor(UPGRADE);
    cluster.otherResources = devices;
    cluster.options.set('stonith-enabled', String(hasFencing));
    cluster.writeCib(cluster.site.shell.node('host'));
    if (refusal) {
      for (const dryRun of [true, false]) t.match(await run(cluster, UPGRADE, dryRun), refusal);
      t.same([...cluster.daemons.values()], [PREVIOUS, PREVIOUS]);
      t.notOk(isLocked(cluster) || cluster.options.has('maintenance-mode'));
    } else {
      t.equal(await run(cluster, UPGRADE), undefined);
      t.same([...cluster.daemons.values()], [INSTALLED, INSTALLED]);
      t.match(cluster.site.shell.output(), /odd .*until it has a target/);
    }
  }
});

t.test("a failed query does not end the operator's own maintenance mode", async (t) => {
  const cluster = clusterFor(UPGRADE);
  cluster.options.set('maintenance-mode', 'true');
  const { runner } = cluster.site.shell;
  const { run: execute } = runner;
  runner.run = async (host, argv, input) =>
    /crm_attribute .*--query/.test(argv.join(' '))
      ? { status: 124, stdout: '', stderr: '' }
      : execute(host, argv, input);
  await run(cluster, UPGRADE);
  t.equal(cluster.options.get('maintenance-mode'), 'true');
});

t.test('migrate ends with the import of the secrets', async (t) => {
  for (const stderr of ['', 'they differ\nrun: cibsecret sync --from NODE\n']) {
    const cluster = clusterFor(MIGRATE);
    const calls: unknown[] = [];
    cluster.otherSets = '<cluster_property_set id="s"><nvpair id="p" name="p" value="lrm://"/></cluster_property_set>';
    cluster.override = (argv) => {
      if (!argv[0]?.endsWith('cibsecret')) return undefined;
      calls.push([argv.join(' '), ...cluster.daemons.values(), cluster.isInMaintenance]);
      return { status: stderr ? 1 : 0, stderr };
    };
    t.match((await run(cluster, MIGRATE)) ?? '', stderr ? /still uses its own secrets.*--from NODE$/s : /^$/);
    t.same(calls, [[`${INSTALLED}/cibsecret sync`, INSTALLED, INSTALLED, false]]);
    t.doesNotThrow(() => checkResult(cluster, MIGRATE), 'it is not rolled back');
  }
});
