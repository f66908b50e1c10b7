/** Node attributes with which a location rule keeps a resource from a node. The scores have the words. */

import { agentSetting } from '../../../cib/cluster/attribute-agents.js';
import type { Location } from '../../../cib/cluster/model/constraint.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import { evaluateRule } from '../../../cib/rules/rule.js';
import { localFromEpoch } from '../../../cib/time/local.js';
import { sectionIn } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { Excuse } from '../cib-copy.js';
import { attributeOf, partsOf } from '../explain/rule.js';
import { byHand, type Edit, idOf } from './edits.js';
import { row } from './row.js';

/** An attribute that no node has in the configuration is maintained by an agent. */
export const isPermanent = (cib: Element, name: string): boolean =>
  sectionIn(cib, 'nodes')?.some((each) => each.get('name') === name) === true;

interface Lack {
  readonly node: Node;
  readonly name: string;
  /** With this value, the rule would let the resource run there. */
  readonly value: string;
}

/** A rule bans the nodes that it matches. In an opt-in cluster, it may instead allow only those. */
function lacksUnder({ id, resource: { cluster }, nodes }: Location): Lack[] {
  const parts = partsOf(cluster, id);
  const [rule] = parts;
  const bans = rule?.get('score')?.startsWith('-') === true;
  if (!rule || (!bans && cluster.options.symmetric)) return [];
  const trials = parts
    .toSorted((a, b) => Number(b.has('value')) - Number(a.has('value')))
    .flatMap((part) => {
      const name = part.get('attribute') ?? '#';
      const value = part.get('value') ?? '1';
      const values = /^\d+$/.test(value) ? [0, 1, -1].map((step) => String(Number(value) + step)) : [value];
      // Built-in attributes cannot be set.
      return name.startsWith('#') ? [] : values.map((each) => ({ name, value: each }));
    });
  const now = localFromEpoch(Math.floor(cluster.run.now / 1000));
  return cluster.nodes
    .filter((node) => node.online && nodes.some((each) => each.node === node) === bans)
    .flatMap((node) => {
      const helps = ({ name, value }: (typeof trials)[number]): boolean =>
        (evaluateRule(rule, { now, nodeAttributes: new Map(node.attributes).set(name, value) }).status ===
          'satisfied') !==
        bans;
      const trial = trials.find(helps);
      return trial ? { node, ...trial } : [];
    });
}

/** Overwriting an agent's value would defeat the rule's purpose, so only a permanent attribute has a command. */
function supply({ resource: { cluster } }: Location, { node, name, value }: Lack): Edit {
  const apply: Edit['apply'] = (copy) => copy.setAttribute(copy.nodeState(node.name, node.id), name, value);
  const agent = agentSetting(primitivesOf(cluster), name, node);
  if (agent?.target && !node.attributes.has(name))
    return byHand(
      `wait until ${idOf(agent.primitive)} has set ${name} on ${node.name}, or find out why it does not`,
      apply,
    );
  if (agent?.target)
    return byHand(
      `restore the connection from ${node.name} to ${agent.target}, which ${idOf(agent.primitive)} tests`,
      apply,
    );
  if (!isPermanent(cluster.cib, name))
    return byHand(`fix what keeps the node attribute ${name} of ${node.name} from being ${value}`, apply);
  return {
    text: `set the node attribute ${name} of ${node.name} to ${value}, if that is true of it`,
    repair: `make sure that ${name}=${value} is true of ${node.name}`,
    corrections: [{ kind: 'set-attribute', node: node.name, name, value }],
    apply,
  };
}

export const RULE = row(
  'resource',
  ({ resource }) =>
    resource.locations.flatMap((location) => lacksUnder(location).map((lack) => ({ ...lack, location }))),
  { kind: 'attribute', end: (at) => supply(at.location, at) },
);

export const PROMOTION_SCORES: Excuse = { text: 'no agent has set a score', apply: (copy) => copy.score() };

/** All that agents can change by setting node attributes: a rule on one neither bans a node nor is needed to allow it. */
export const AGENTS: Excuse = {
  text: 'an agent has not set its attribute',
  apply(copy) {
    PROMOTION_SCORES.apply(copy);
    copy.setOption('node-health-strategy', 'none');
    const { locations, nodes } = copy.original;
    for (const { id, constraint = id } of locations) {
      const location = copy.element(constraint);
      if (!location?.parent || !location.some((part) => /^(?!#(?:id|kind))./.test(attributeOf(part) ?? ''))) continue;
      const allows = !location.some((part) => part.get('score')?.startsWith('-') === true);
      for (const { name } of allows ? nodes : []) {
        const plain = location.clone().set('node', name).set('score', '0');
        for (const rule of plain.elements('rule')) rule.remove();
        location.parent.append(plain);
      }
      location.remove();
    }
  },
};
