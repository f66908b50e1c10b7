/** Changes that an operator makes on a settled cluster, and waits for. None of them justifies further fencing. */

import type { Request } from '../../../cib/operations/request.js';
import { fencerOver } from '../../../lib/clients/fencer/live.js';
import type { Member } from '../../../lib/clients/membership/membership.js';
import { meta } from '../../harness/cib.js';
import { CONNECTION, REMOTE } from './configuration.js';
import type { Machine } from './machine.js';
import { editStoppedNode } from './offline-edits.js';
import {
  clusterOption,
  merge,
  metaAttributes,
  refresh,
  remove,
  replaceExtra,
  standby,
  targetRole,
} from './operator.js';
import type { Run } from './run.js';

const SETTLING_MS = 5000;

async function apply(run: Run, request: Request): Promise<void> {
  void run.site.change(run.site.dc, request);
  await settle(run);
}

async function settle(run: Run): Promise<void> {
  await run.pass(SETTLING_MS);
  await run.until('the DC is idle', () => run.site.isIdle);
}

export const cloneMeta = (values: Record<string, string>): Request =>
  merge('resources', `<clone id="u-clone">${meta('u-clone', values)}</clone>`);

/** The instances keep the names under which they were started, and must still stop. */
export async function makeAnonymous(run: Run): Promise<void> {
  const { site, oracle } = run;
  const node = site.random.pick(site.nodelist);
  const instancesOn = (name: string) => [...site.reality.of(name).keys()].filter((id) => /^u\b/.test(id));
  oracle.instances.isRenaming = true;
  await apply(run, cloneMeta({ 'globally-unique': 'false' }));
  await apply(run, standby(node, true));
  await run.until(`${node.name} is empty`, () => instancesOn(node.name).length === 0);
  await apply(run, cloneMeta({ 'target-role': 'Stopped' }));
  await run.until('u has stopped', () => site.nodelist.every(({ name }) => instancesOn(name).length === 0));
  oracle.instances.isRenaming = false;
  await apply(run, cloneMeta({ 'globally-unique': 'true', 'target-role': 'Started' }));
}

/** In maintenance mode, `x` is moved by hand and uninstalled from its old node, which must then be left alone. */
export async function moveByHand(run: Run): Promise<void> {
  const { site } = run;
  const { reality, fault } = site;
  const from = site.nodelist.find(({ name }) => reality.of(name).has('x'));
  if (!from) return;
  const to = site.random.pick(site.nodelist.filter((node) => node !== from));
  const ban = `<rsc_location id="gone" rsc="x" node="${from.name}" score="-INFINITY" resource-discovery="never"/>`;
  await apply(run, clusterOption('maintenance-mode', true));
  reality.set(from.name, 'x', undefined);
  reality.set(to.name, 'x', 'started');
  site.fault = (node, action) => (node === from.name && action.resource === 'x') || fault(node, action);
  await apply(run, merge('constraints', ban));
  refresh(site, 'x');
  await settle(run);
  await apply(run, clusterOption('maintenance-mode', false));
  await apply(run, targetRole('x', 'Stopped'));
  await apply(run, targetRole('x', 'Started'));
  await run.until('x runs again', () => reality.places('x').length === 1);
  site.fault = fault;
  await apply(run, remove('rsc_location', 'gone'));
}

export async function renameResource(run: Run): Promise<void> {
  const { configuration, reality } = run.site;
  const isKept = configuration.options['stop-removed-resources'] === 'false';
  await apply(run, replaceExtra(configuration, 'y'));
  await run.until('y has replaced x', () => reality.places('y').length === 1 && (isKept || !reality.places('x')[0]));
}

export async function removeRemoteNode(run: Run): Promise<void> {
  const { reality } = run.site;
  await apply(run, remove('primitive', REMOTE));
  await run.until('r has moved', () => reality.of(REMOTE).size === 0 && reality.places('r').length === 1);
  await apply(run, merge('resources', `<resources>${CONNECTION}</resources>`));
}

export async function rebootRemoteInMaintenance(run: Run): Promise<void> {
  const { site, oracle } = run;
  await apply(run, clusterOption('maintenance-mode', true));
  oracle.checksDependencies = false;
  site.powerOff(REMOTE);
  await run.pass(site.random.between(100, 20_000));
  site.remote.boot();
  await settle(run);
  await apply(run, clusterOption('maintenance-mode', false));
}

const twoNodes = ({ site }: Run): [Machine, Member] => {
  const [origin, victim] = site.random.shuffle([...site.machines.values()]) as [Machine, Machine];
  return [origin, victim.node];
};

/** The target's own loss stalls the cluster layer, and must not make its fencing fail or run again. */
export async function fenceRunningNode(run: Run): Promise<void> {
  const { oracle } = run;
  const [origin, { name }] = twoNodes(run);
  let result: string | undefined;
  oracle.fencing.requested(name);
  void origin
    .connect(origin.system, 'fencer', 'stonith_admin')
    .then((connection) => fencerOver(connection).fence({ target: name, action: 'off', timeout: 120_000 }))
    .then(({ state }) => (result = state));
  await run.until('the fencing has ended', () => result !== undefined);
  if (result !== 'success') oracle.fail(`the fencing of ${name} by a working device has failed`);
  oracle.fencing.requestSucceeded(name);
}

/** The nodes that are left have quorum and working disks, so the change must be acknowledged. */
export async function commitDuringLoss(run: Run): Promise<void> {
  const { site, oracle, faults } = run;
  const [origin, { name }] = twoNodes(run);
  let isMade: boolean | undefined;
  void site.change(origin, metaAttributes('b', { note: site.random.below(1e6) })).then((result) => (isMade = result));
  await run.pass(site.random.between(0, 10));
  faults.crash(name);
  await run.until('the commit has ended', () => isMade !== undefined);
  if (!isMade) oracle.fail(`a commit has failed because ${name} was lost`);
}

/** Those that the cluster's features allow. */
export function choresOf({ site }: Run): ((run: Run) => Promise<void>)[] {
  const { instances, hasExtra, remote, options, fencing, lossPolicy } = site.configuration;
  const hasOnePerNode = instances?.['globally-unique'] === 'true' && instances['clone-node-max'] === 1;
  return [
    ...(site.nodelist.length > 2 ? [commitDuringLoss] : []),
    ...(fencing === 'power' ? [fenceRunningNode] : []),
    ...(lossPolicy ? [editStoppedNode] : []),
    ...(hasOnePerNode ? [makeAnonymous] : []),
    ...(hasExtra ? [moveByHand, renameResource] : []),
    ...(remote ? [rebootRemoteInMaintenance] : []),
    ...(remote && options['stop-removed-resources'] !== 'false' ? [removeRemoteNode] : []),
  ];
}
