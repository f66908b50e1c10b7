/**
 * After a split, two nodes without a quorum device race to fence each other. Random delays and priorities can tie,
 * so we add delays that favour the node with more resources or, in a tie, the first node.
 */

import { watchdogSeconds } from '../../../cib/options/watchdog.js';
import { CibError } from '../../../cib/result/error.js';
import { clusterOptions, firstPlainSet, settingsOf } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import { parseLeniently } from '../../corosync/document.js';
import { votesIn } from '../../corosync/votes.js';
import { namesByAddress } from '../corosync/names.js';
import type { Step } from '../driver.js';
import type { HostEngine } from '../hosts.js';
import { editsCib } from '../protection/effects.js';
import { runningIn } from '../protection/nodes.js';
import { agentOf, editCib, fenceDevices } from './cib.js';

/** The winner's head start. */
const RACE_DELAY_SECONDS = 15;
const PRIORITY_DELAY = 'priority-fencing-delay';
const DELAYS = ['pcmk_delay_base', 'pcmk_delay_max', 'delay'];
const PREFIX = 'two-node-race-';

/** A generated nvpair's id ends with its value. If the operator edits the value, it no longer counts as generated. */
const suffixOf = (name = '', value = ''): string => `-${name}-${value}`.replace(/[^\w.-]/g, '_');
const isGenerated = (pair: Element): boolean =>
  Boolean(pair.id?.startsWith(PREFIX) && pair.id.endsWith(suffixOf(pair.get('name'), pair.get('value'))));

/** The values that an operator gave these names, also in a template or by reference. */
const operatorValues = (owner: Element, names: readonly string[]): string[] =>
  ['instance_attributes', 'meta_attributes', 'cluster_property_set']
    .flatMap((kind) => settingsOf(owner, kind).all)
    .flatMap(({ name, value, pair }) => (names.includes(name) && !isGenerated(pair) ? value : []));

/** A changed parameter of an unfencing device would restart resources. */
const supportsDelay = (device: Element): boolean =>
  device.name === 'primitive' &&
  !/^fence_(watchdog|kdump|heuristics_)/.test(agentOf(device)) &&
  !operatorValues(device, ['provides']).includes('unfencing');

/** Each value is a time, or a map such as `node1:5s;node2:0`. */
const longestDelay = (values: readonly string[]): number =>
  Math.max(
    0,
    ...values.flatMap((value) => value.split(/[;\s]+/)).map((each) => watchdogSeconds(each.split(':').at(-1)) ?? 0),
  );

type Wanted = readonly [owner: Element, kind: string, name: string, value: string];

function wantedPairs(cib: Element, winner: string, now: number): Wanted[] {
  const configuration = cib.child('configuration') as Element;
  const options = configuration.child('crm_config') as Element;
  const devices = fenceDevices(cib).filter(supportsDelay);
  if (devices.length === 0) return [];
  // The delays of a topology level's devices add up.
  const levels = configuration.child('fencing-topology')?.elements() ?? [];
  const count = Math.max(1, ...levels.map((level) => (level.get('devices') ?? '').split(',').length));
  const operatorDelays = fenceDevices(cib).flatMap((device) => operatorValues(device, DELAYS));
  const hasPriorityDelay = operatorValues(options, [PRIORITY_DELAY]).length > 0;
  const limit = (hasPriorityDelay && watchdogSeconds(clusterOptions(cib).at(PRIORITY_DELAY, { now }))) || Infinity;
  const delay =
    operatorDelays.length > 0
      ? longestDelay(operatorDelays)
      : Math.min(RACE_DELAY_SECONDS, Math.floor(limit / 2 / count));
  const delays = devices.map((each): Wanted => [each, 'instance_attributes', 'pcmk_delay_base', `${winner}:${delay}s`]);
  // With a fixed delay, the operator has chosen the winner.
  const isRandom = devices.every((each) => operatorValues(each, ['pcmk_delay_base', 'delay']).length === 0);
  if (delay === 0 || !isRandom) return [];
  if (hasPriorityDelay) return operatorDelays.length > 0 ? [] : delays;
  const defaults = configuration.child('rsc_defaults') ?? configuration.append(new Element('rsc_defaults'));
  return [
    ...(operatorDelays.length > 0 ? [] : delays),
    [options, 'cluster_property_set', PRIORITY_DELAY, `${2 * count * delay}s`],
    [defaults, 'meta_attributes', 'priority', '1'],
    // Otherwise a node that runs only a fence device would count as serving.
    ...devices.map((each): Wanted => [each, 'meta_attributes', 'priority', '0']),
  ];
}

function preferredWinner(configuration: string | undefined, cib?: Element): string | undefined {
  const root = parseLeniently(configuration);
  const { nodes, twoNode, tieBreaker } = votesIn(root);
  const first = nodes.length === 2 && twoNode && !tieBreaker ? nodes[0]?.name : undefined;
  return first && (namesByAddress(root, cib).get(first) ?? first);
}

/** Adds the fencing delays that corosync.conf requires, and removes generated delays that are obsolete. */
export function updateRaceDelays(cib: Element, configuration: string | undefined, now: number): void {
  const winner = preferredWinner(configuration, cib);
  const stale = new Map([...cib.walk()].filter(isGenerated).map((pair) => [pair.id, pair]));
  for (const [owner, kind, name, value] of winner === undefined ? [] : wantedPairs(cib, winner, now)) {
    const stem = `${PREFIX}${owner.id ?? owner.name}`;
    const id = stem + suffixOf(name, value);
    if (operatorValues(owner, [name]).length > 0 || stale.delete(id)) continue;
    const set = (): Element => new Element(kind, { id: `${stem}-${kind}` });
    const make = { set, pair: () => new Element('nvpair', { id, name, value }), position: 0 };
    firstPlainSet(owner, kind, make).append(make.pair());
  }
  for (const pair of stale.values()) {
    const set = pair.parent as Element;
    (set.id?.startsWith(PREFIX) && set.elements().length === 1 ? set : pair).remove();
  }
}

/**
 * Adds the delays before steps that result in a two-node cluster; otherwise removes them after the steps. If this host
 * cannot add them, the protection guard refuses the plan.
 * @param configuration corosync.conf after the steps
 * @param startsHost an earlier step starts the cluster on this host
 */
export function withRaceDelays(
  engine: HostEngine,
  configuration: string,
  steps: readonly Step[],
  startsHost = false,
): Step[] {
  const { hosts, context } = engine;
  const editFor = (text: string | undefined) => (cib: Element) => updateRaceDelays(cib, text, context.now().getTime());
  const isTwoNode = preferredWinner(configuration) !== undefined;
  let isDeferred = false;
  const apply = async (text: string | undefined, mayDefer = false): Promise<boolean> => {
    try {
      return await editCib(engine, editFor(text));
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      if (error.code === 'no_quorum' && mayDefer) isDeferred = true;
      else if (error.code !== 'ENOTCONN') engine.warn(`Could not adjust the two-node fencing delays: ${error.message}`);
      return false;
    }
  };
  let hasChanged = false;
  const step: Step = {
    name: 'fencing',
    effect(setup) {
      const { partition } = setup;
      const running = runningIn(setup);
      const { nodes } = votesIn(parseLeniently(configuration));
      const reachesAll = partition && nodes.every(({ name }) => partition.includes(name) || !running.includes(name));
      return startsHost || reachesAll ? editsCib(editFor(configuration))(setup) : setup;
    },
    async run() {
      hasChanged = await apply(configuration, isTwoNode && !isDeferred);
      if (hasChanged) engine.note('Adjusted the two-node fencing delays');
    },
    undo: async () => hasChanged && apply(await hosts.readConfiguration(context.host)),
  };
  // The CIB refuses edits without quorum, which the steps may restore.
  const retry: Step = { name: 'fencing', effect: 'none', run: async () => isDeferred && step.run?.() };
  return isTwoNode ? [step, ...steps, retry] : [...steps, step];
}
