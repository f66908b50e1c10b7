/** The impact of each of several commits, on the cluster as the earlier ones leave it. */
import { ignoreCibError } from '../../../cib/result/error.js';
import { type Element, equal } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import { playUntilIdle } from '../../player/player.js';
import type { Edits } from '../workspace/merge.js';
import { predictEdits, withStatus } from './edits.js';
import type { Impact } from './impact.js';
import { scheduleConfigured } from './predict.js';

export class ImpactSequence {
  private previous: Element | undefined;

  constructor(private readonly client: CibClient) {}

  /** @param edits of whole CIBs, whose status lacks the results of the earlier commits' actions */
  async next(edits: Edits, at: number): Promise<Impact> {
    const status = this.previous && (await idleStatus(this.previous, at));
    const step = status
      ? { ...edits, base: withStatus(edits.base, status), cib: withStatus(edits.cib, editedStatus(status, edits)) }
      : edits;
    this.previous = step.cib;
    return predictEdits(step, this.client, at);
  }
}

async function idleStatus(cib: Element, at: number): Promise<Element | undefined> {
  const cluster = await scheduleConfigured(cib, at).catch(ignoreCibError);
  return cluster && playUntilIdle(cluster).status();
}

/** A predicted status with the commit's own edits of the status, such as a cleanup or a transient attribute. */
function editedStatus(predicted: Element, { base, cib }: Edits): Element {
  const before = base.child('status');
  const after = cib.child('status');
  if (!after || (before && equal(before, after))) return predicted;
  const edited = predicted.clone();
  repeatEdits(edited, before, after);
  return edited;
}

function repeatEdits(target: Element, before: Element | undefined, after: Element): void {
  for (const name of new Set([...(before?.attributeNames() ?? []), ...after.attributeNames()])) {
    const value = after.get(name);
    if (value === undefined) target.unset(name);
    else if (value !== before?.get(name)) target.set(name, value);
  }
  for (const { name, id } of before?.elements() ?? []) if (!after.child(name, id)) target.child(name, id)?.remove();
  for (const child of after.elements()) {
    const old = before?.child(child.name, child.id);
    if (old && equal(old, child)) continue;
    const own = target.child(child.name, child.id);
    if (own) repeatEdits(own, old, child);
    else target.append(child.clone());
  }
}
