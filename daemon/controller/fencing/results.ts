import { type FencingAction, mayBeSameBoot } from '../../../lib/clients/fencer/fencer.js';
import { isSameName } from '../../../lib/clients/membership/registry.js';
import type { Dc } from '../dc/dc.js';
import type { DcHost } from '../dc/host.js';
import type { HostedResources } from '../operations/hosted.js';

export interface ResultHost extends Pick<DcHost, 'self' | 'ledger' | 'options' | 'emit' | 'log'> {
  readonly dc: Dc | undefined;
  readonly resources: HostedResources;
  readonly boot: string | undefined;
  readonly hasServed: boolean;
  isFenced: boolean;
  readonly followedTerm: string | undefined;
}

function fencingText({ target, action, delegate, client, origin, state, reason }: FencingAction): string {
  const [was, how] = state === 'success' ? ['was', 'OK'] : ['was not', reason ?? 'Error'];
  if (action === 'on')
    return `${target} ${was} unfenced by ${delegate ?? 'the cluster'} at the request of ${client}@${origin}: ${how}`;
  return `Peer ${target} ${was} terminated (${action}) by ${delegate ?? 'the cluster'} on behalf of ${client}@${origin}: ${how}`;
}

/** A result from the local fencer. The DC's own fencer may be down, so every controller passes it on. */
export function takeLocalResult(host: ResultHost, action: FencingAction): void {
  const { dc, followedTerm: term = '' } = host;
  host.log('notice', fencingText(action));
  if (takeFencingResult(host, action) && !dc && action.boot !== undefined)
    host.emit({ kind: 'send', message: { kind: 'fenced', term, action } });
}

/** A result from another controller. */
export function takeRepeatedResult(host: ResultHost, action: FencingAction, isFromDc: boolean): void {
  if (!host.ledger.hasEnded(action.id)) takeFencingResult(host, action);
  // This node learned of its reboot before it joined, and the DC only afterwards.
  else if (isFromDc && isSameName(action.target, host.self.name))
    host.emit({ kind: 'send', message: { kind: 'rejoin' } });
}

/** Act on a result once, by whichever route it comes first. @returns whether another node now counts as fenced */
export function takeFencingResult(host: ResultHost, action: FencingAction): boolean {
  const { ledger, dc } = host;
  if (!ledger.end(action.id) || action.state !== 'success') return false;
  const isOwn = isSameName(action.target, host.self.name);
  if (action.action === 'on') {
    if (isOwn && host.isFenced) markFenced(host, false);
    dc?.nodeUnfenced(action.target);
    return false;
  }
  if (isOwn) {
    reactToOwnFencing(host, action);
    return false;
  }
  if (!ledger.isConclusive(action)) {
    // The device works, so a DC that has given up may try again.
    dc?.recalculate('External Fencing Operation');
    return false;
  }
  const node = ledger.markFenced(action.target, action.boot);
  if (!node) return false;
  dc?.nodeFenced(node, action);
  host.resources.nodeFenced(node);
  return true;
}

function markFenced(host: ResultHost, isFenced: boolean): void {
  host.isFenced = isFenced;
  host.emit({ kind: 'mark-fenced', isFenced });
}

function reactToOwnFencing(host: ResultHost, action: FencingAction): void {
  const { boot, hasServed, options, emit, log } = host;
  // The result is about an earlier boot, or this one has run nothing.
  if (!mayBeSameBoot(action.boot, boot) || (action.action === 'reboot' && !hasServed)) {
    log('notice', 'This node has restarted since it was fenced; joining the cluster');
    emit({ kind: 'send', message: { kind: 'rejoin' } });
    return;
  }
  log('error', `We were allegedly just fenced by ${action.delegate ?? 'the cluster'} for ${action.origin}!`);
  markFenced(host, true);
  emit({ kind: 'exit', status: options.statusOfFenced });
}
