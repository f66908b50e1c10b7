import type { PresentCluster } from '../../../cib/cluster/model/tense.js';
import { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { cibOf, type Situation } from './placed.js';

/** Seconds since 1970-01-01 UTC. */
export const NOW = Date.UTC(2026, 0, 1) / 1000;
export const PENDING = 193;

export interface Incident extends Situation {
  /** Operations that began 400 s ago, and have failed or are pending. A successful stop follows a failure. */
  readonly operations?: readonly (readonly [
    resource: string,
    task: string,
    node: string,
    rc: number,
    reason?: string,
  ])[];
  /** Attributes of `node_state`, by node. */
  readonly states?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** The first node is the DC. */
export function incidentCib(incident: Incident): Element {
  const cib = parseXml(cibOf(incident));
  cib.set('dc-uuid', '1');
  for (const state of cib.child('status')?.elements('node_state') ?? []) {
    const name = state.get('uname') ?? '';
    for (const [key, value] of Object.entries(incident.states?.[name] ?? {})) state.set(key, value);
    const list = state.child('lrm')?.child('lrm_resources') as Element;
    for (const [id, task, node, rc, reason = ''] of incident.operations ?? []) {
      if (node !== name) continue;
      if (!list.child('lrm_resource', id))
        list.append(new Element('lrm_resource', { id, class: 'ocf', provider: 'pacemaker', type: 'Dummy' }));
      const ended = rc === 0 && task === 'stop' ? ['last_0', 10, 0] : ['last_failure_0', 9, 0];
      const [suffix, call, status] = rc === PENDING ? ['last_0', -1, -1] : ended;
      list.child('lrm_resource', id)?.append(
        parseXml(`<lrm_rsc_op id="${id}_${suffix}" operation_key="${id}_${task}_0" operation="${task}" call-id="${call}"
          rc-code="${rc}" op-status="${status}" interval="0" exit-reason="${reason}" last-rc-change="${NOW - 400}"
          transition-key="2:2:0:x" transition-magic="${status}:${rc};2:2:0:x"/>`),
      );
    }
  }
  return cib;
}

export const scheduled = (incident: Incident): PresentCluster =>
  schedule(incidentCib(incident), { now: NOW * 1000, explain: true });
