/** The impact of each of several commits, on the cluster as the earlier ones leave it. */
import { ignoreCibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { serialize } from '../../../cib/xml/serialize.js';
import type { CibClient } from '../../clients/cib/client.js';
import { USUAL_AGENTS } from '../../prediction/engine/agent-model.js';
import { reactionTo } from '../../prediction/engine/change.js';
import type { Edits } from '../workspace/merge.js';
import { predictEdits, withStatus } from './edits.js';
import type { Impact } from './impact.js';
import { scheduleConfigured } from './predict.js';

const statusText = (cib: Element): string => cib.elements('status').map((status) => serialize(status))[0] ?? '';

export class ImpactSequence {
  private previous: Element | undefined;

  constructor(private readonly client: CibClient) {}

  /** @param edits of whole CIBs, whose status lacks the results of the earlier commits' actions */
  async next(edits: Edits, at: number): Promise<Impact> {
    // An edit of the status, such as a cleanup, fits only the status that it was made on.
    const keepsStatus = statusText(edits.base) === statusText(edits.cib);
    const status = this.previous && keepsStatus ? await idleStatus(this.previous, at) : undefined;
    const step = status
      ? { ...edits, base: withStatus(edits.base, status), cib: withStatus(edits.cib, status) }
      : edits;
    this.previous = step.cib;
    return predictEdits(step, this.client, at);
  }
}

async function idleStatus(cib: Element, at: number): Promise<Element | undefined> {
  const cluster = await scheduleConfigured(cib, at).catch(ignoreCibError);
  return cluster && reactionTo(cluster, { agents: USUAL_AGENTS }).status();
}
