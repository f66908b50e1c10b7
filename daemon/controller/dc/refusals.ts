import { describeRefusal, type Refusal, type RefusalNotice } from '../../../cib/document/blocks.js';
import { noticeTime } from '../../../cib/document/notices.js';
import type { GraphAction } from '../transition/graph.js';
import type { Interlock } from '../transition/interlock.js';
import type { DcHost } from './host.js';

/** Checks each action against the interlock before it is sent, and reports refusals. A refusal has no other effect. */
export class Refusals {
  /** The refusals of the last transition, and of the running one so far. */
  notices: readonly RefusalNotice[] = [];
  private current: RefusalNotice[] = [];

  constructor(private readonly host: DcHost) {}

  refuses(action: GraphAction, interlock: Interlock): boolean {
    const { nodes, self, log, time } = this.host;
    const { task, resource, node, parameters } = action;
    const source = task === 'migrate_from' ? (parameters['CRM_meta_migrate_source'] ?? '') : undefined;
    const holders = interlock
      .admit(action, source && (nodes.registry.resolve(source)?.id ?? source))
      .map((id) => nodes.registry.byCibId(id)?.name ?? id);
    if (holders.length === 0) return false;
    const refusal: Refusal = { action: task, resource: resource?.id ?? '', target: node?.name ?? '', holders };
    const text = describeRefusal(refusal);
    let notice = this.notices.find((known) => describeRefusal(known) === text);
    if (!notice) {
      notice = { ...refusal, node: self.name, time: noticeTime(time() * 1000) };
      this.notices = [...this.notices, notice];
      log('error', `Interlock refused the ${text}`, { kind: 'refusal', ...refusal });
    }
    this.current.push(notice);
    return true;
  }

  /** @returns whether the transition had a refusal */
  transitionEnded(): boolean {
    this.notices = this.current.splice(0);
    return this.notices.length > 0;
  }
}
