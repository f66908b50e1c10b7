/** The CIB changes by which the DC remembers a restart that must wait for a running action. */
import {
  ENDS_RESTART,
  OUTLASTS_REFRESH,
  RECORD_RESTARTS,
  RESTART,
  type RestartRecord,
} from '../../../cib/document/restarts.js';
import type { Request } from '../../../cib/operations/request.js';
import { Element } from '../../../cib/xml/element.js';
import { xpathLiteral } from '../../../cib/xpath/literal.js';
import type { TransitionExecution } from '../transition/execution.js';
import type { GraphAction } from '../transition/graph.js';
import type { ActionOf } from '../transition/result.js';
import type { Outbox } from './outbox.js';

/** A record is removed when its resource's stop or start begins. */
export function endRestart({ parameters }: GraphAction): Request[] {
  const ended = parameters[`CRM_meta_${ENDS_RESTART}`];
  if (ended === undefined) return [];
  return [
    { operation: 'delete', xpath: `/cib/status/${RESTART}[@id=${xpathLiteral(ended)}]`, options: { multiple: true } },
  ];
}

const write = (record: RestartRecord): Request => ({
  operation: 'modify',
  section: 'status',
  input: new Element(RESTART, { ...record, [OUTLASTS_REFRESH]: record.operation }),
  options: { canCreate: true },
});

/** Holds a prerequisite's action until the CIB has its records, so that the next DC cannot miss them. */
export class RestartRecords {
  /** By the id of the write. */
  private readonly held = new Map<number | undefined, ActionOf>();

  constructor(private readonly outbox: Outbox) {}

  /** @returns whether the action must wait for `written` */
  hold(action: GraphAction, execution: TransitionExecution): boolean {
    const records: RestartRecord[] = JSON.parse(action.parameters[`CRM_meta_${RECORD_RESTARTS}`] ?? '[]');
    if (records.length > 0) this.held.set(this.outbox.write(records.map(write)), { action, execution });
    return records.length > 0;
  }

  /** @returns the action that has waited for this write, unless it is lost or overdue by now */
  written(id: number): ActionOf | undefined {
    const held = this.held.get(id);
    this.held.delete(id);
    return held?.execution.isRunning(held.action.id) ? held : undefined;
  }
}
