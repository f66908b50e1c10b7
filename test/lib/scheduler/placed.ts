import type { Cluster, RunOptions } from '../../../cib/cluster/model/cluster.js';
import { unpack } from '../../../cib/cluster/unpack.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { createRequiredActions } from '../../../lib/scheduler/actions/required.js';
import { assignResources, colocateParts } from '../../../lib/scheduler/assignment/assignment.js';
import { applyNodeCriteria } from '../../../lib/scheduler/assignment/criteria.js';
import { applyNodeHealth } from '../../../lib/scheduler/assignment/health.js';
import { scoreLine } from '../../../lib/scheduler/assignment/score-output.js';
import { unpackConstraints } from '../../../lib/scheduler/constraints/constraints.js';
import { attachKinds } from '../../../lib/scheduler/kinds/kinds.js';
import { cibWith, pairs } from '../../harness/cib.js';

export interface Situation {
  readonly options?: Readonly<Record<string, string>>;
  /** Names of nodes, all of them online unless they begin with `!`, or `~` while they join; n1, n2 and n3 by default. */
  readonly nodes?: readonly string[];
  /** Node attributes by node. */
  readonly attributes?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Utilization by node. */
  readonly room?: Readonly<Record<string, Readonly<Record<string, number>>>>;
  readonly resources: string;
  readonly constraints?: string;
  readonly tags?: string;
  /** Where primitives are active: `node` or `node promoted`. */
  readonly active?: Readonly<Record<string, string>>;
  /** Transient attributes by node: fail counts, promotion scores. */
  readonly transient?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Elements of the status section besides those of nodes. */
  readonly status?: string;
  readonly quorum?: boolean;
}

export const NOW = Date.UTC(2026, 0, 1);

/** A cluster after the unpack pass, its constraints included. */
export function unpacked(situation: Situation, run: Partial<RunOptions> = {}): Cluster {
  const cluster = unpack(parseXml(cibOf(situation)), { now: NOW, scores: true, utilization: true, ...run });
  attachKinds(cluster);
  createRequiredActions(cluster);
  applyNodeHealth(cluster);
  unpackConstraints(cluster);
  return cluster;
}

/** A cluster with its resources placed. */
export function placed(situation: Situation): Cluster {
  const cluster = unpacked(situation);
  applyNodeCriteria(cluster);
  colocateParts(cluster);
  assignResources(cluster);
  return cluster;
}

/** Nodes that primitives are assigned to, by resource. */
export function placesOf(situation: Situation): Record<string, string | undefined> {
  const cluster = placed(situation);
  const places: Record<string, string | undefined> = {};
  const visit = (resources: Cluster['resources']): void => {
    for (const resource of resources) {
      if (resource.children.length === 0) places[resource.id] = resource.assigned?.name;
      visit(resource.children);
    }
  };
  visit(cluster.resources);
  return places;
}

/** Scores of a resource when its node is chosen. */
export function scoresOf(situation: Situation, resource: string): Record<string, string> {
  const scores: Record<string, string> = {};
  for (const entry of placed(situation).scores) {
    const match = /^pcmk__primitive_assign: (\S+) allocation score on (\S+): (\S+)$/.exec(scoreLine(entry));
    if (match?.[1] === resource) scores[match[2] as string] = match[3] as string;
  }
  return scores;
}

export function cibOf(situation: Situation): string {
  const { options = {}, nodes = ['n1', 'n2', 'n3'], resources, constraints = '', tags = '', quorum = true } = situation;
  const names = nodes.map((name) => name.replace(/[!~]/, ''));
  const settings = { 'fencing-enabled': 'false', ...options };
  const xml = cibWith({
    crm_config: pairs('cluster_property_set', 'cib-bootstrap-options', settings),
    nodes: names.map((name, i) => nodeXml(situation, name, i + 1)).join(''),
    resources,
    constraints,
    status: nodes.map((name, i) => stateXml(situation, name, i + 1)).join('') + (situation.status ?? ''),
  });
  const tagged = xml.replace('</configuration>', `<tags>${tags}</tags></configuration>`);
  return tagged.replace('<cib ', `<cib have-quorum="${quorum ? 1 : 0}" `);
}

function nodeXml({ attributes, room }: Situation, name: string, id: number): string {
  const own = attributes?.[name];
  const inside = own ? pairs('instance_attributes', `nodes-${id}`, own) : '';
  const utilization = room?.[name] ? pairs('utilization', `nodes-${id}-util`, room[name]) : '';
  return `<node id="${id}" uname="${name}">${inside}${utilization}</node>`;
}

function stateXml({ active = {}, transient }: Situation, marked: string, id: number): string {
  const name = marked.replace(/[!~]/, '');
  const there = !marked.startsWith('!');
  const joined = marked === name;
  const state = `in_ccm="${there}" crmd="${there ? 'online' : 'offline'}" join="${joined ? 'member' : 'down'}"`;
  const here = Object.entries(active).filter(([, where]) => where.split(' ')[0] === name);
  const history = here.map(([rsc, where], i) => historyXml(rsc, where.endsWith(' promoted') ? 'promote' : 'start', i));
  const attributes = transient?.[name] ? pairs('instance_attributes', `status-${id}`, transient[name]) : '';
  return `<node_state id="${id}" uname="${name}" ${state} expected="member">
    <lrm id="${id}"><lrm_resources>${history.join('')}</lrm_resources></lrm>
    <transient_attributes id="${id}">${attributes}</transient_attributes></node_state>`;
}

/** Digest of no parameters. */
const NO_PARAMETERS = 'f2317cad3d54cec5d7d7aa7d0bf35cf8';

function historyXml(rsc: string, task: string, call: number): string {
  return `<lrm_resource id="${rsc}" class="ocf" provider="pacemaker" type="Dummy">
    <lrm_rsc_op id="${rsc}_last_0" operation_key="${rsc}_${task}_0" operation="${task}" call-id="${call + 1}" rc-code="0"
      op-status="0" interval="0" op-digest="${NO_PARAMETERS}" transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x"/></lrm_resource>`;
}
