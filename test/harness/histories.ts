/** Clusters of three nodes whose operation history is written out by hand. */
import { cibWith, pairs } from './cib.js';

export const NOW = Date.UTC(2026, 0, 1);
export const NODES = ['n1', 'n2', 'n3'];
const EXITS = { running: 0, stopped: 7 };

/** `node resource operation`, and optionally `pending`, `failed` or `old`. Everything else was probed as stopped. */
function statusOf(ids: string[], history: string[], scores: string[], lost?: string): string {
  const entry = (node: string, id: string): string => {
    const [, , task = 'monitor', how] =
      history.map((line) => line.split(' ')).find(([n, r]) => n === node && r === id) ?? [];
    const expected = task === 'monitor' ? EXITS.stopped : EXITS.running;
    const rc = how === 'pending' ? 193 : how === 'failed' ? 1 : expected;
    const status = how === 'pending' ? -1 : 0;
    const key = `1:1:${expected}:00000000-0000-0000-0000-000000000000`;
    return `<lrm_resource id="${id}" class="ocf" provider="pacemaker" type="Dummy">
      <lrm_rsc_op id="${id}_last_${how === 'failed' ? 'failure_' : ''}0" operation_key="${id}_${task}_0" operation="${task}" on_node="${node}" call-id="${how === 'pending' ? -1 : 5}"
        rc-code="${rc}" op-status="${status}" interval="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" transition-key="${key}" transition-magic="${status}:${rc};${key}"
        last-rc-change="${NOW / 1000 - (how === 'old' ? 86400 : 2)}"/></lrm_resource>`;
  };
  return NODES.map((node) => {
    const member =
      node === lost ? 'in_ccm="false" crmd="offline" join="down"' : 'in_ccm="true" crmd="online" join="member"';
    const score = scores.includes(node) ? pairs('instance_attributes', `s-${node}`, { 'master-db': 10 }) : '';
    return `<node_state id="${node}" uname="${node}" ${member} expected="member">
      <transient_attributes id="${node}">${score}</transient_attributes>
      <lrm id="${node}"><lrm_resources>${ids.map((id) => entry(node, id)).join('')}</lrm_resources></lrm></node_state>`;
  }).join('');
}

export interface Case {
  resources: string;
  constraints?: string;
  history?: string[];
  scores?: string[];
  lost?: string;
  /** A node that joins, and for how many seconds it has. */
  joining?: [string, number];
}

export function clusterOf({ resources, constraints = '', history = [], scores = [], lost, joining }: Case): string {
  const all = `${resources}<primitive id="power" class="stonith" type="fence_lab"/>`;
  const ids = [...resources.matchAll(/<primitive id="(\w+)"/g)].map(([, id]) => id as string);
  const status = statusOf(ids, history, scores, lost);
  const joined =
    joining &&
    `<node_state id="${joining[0]}" uname="${joining[0]}" in_ccm="${NOW / 1000 - joining[1]}" crmd="0" join="down" expected="down"/>`;
  return cibWith({
    nodes: NODES.map((name) => `<node id="${name}" uname="${name}"/>`).join(''),
    resources: all,
    constraints,
    status: joined ? status.replace(new RegExp(`<node_state id="${joining[0]}".*?</node_state>`, 's'), joined) : status,
  }).replace('<cib ', '<cib crm_feature_set="3.20.0" have-quorum="1" dc-uuid="n1" ');
}

export const location = (id: string, resource: string, node: string, score = '-INFINITY', more = '') =>
  `<rsc_location id="${id}" rsc="${resource}" node="${node}" score="${score}" ${more}/>`;
export const colocation = (dependent: string, primary: string, more = '') =>
  `<rsc_colocation id="c" rsc="${dependent}" with-rsc="${primary}" score="INFINITY" ${more}/>`;
