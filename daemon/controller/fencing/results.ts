import type { FencingAction } from '../../clients/fencer/fencer.js';
import { isSameName } from '../../clients/membership/registry.js';
import type { Dc } from '../dc/dc.js';
import type { DcHost } from '../dc/host.js';
import type { HostedResources } from '../operations/hosted.js';
import { survivesFencing } from './admission.js';
import { isPowerOff } from './ledger.js';

interface ResultHost extends Pick<DcHost, 'self' | 'ledger' | 'interlock' | 'options' | 'emit' | 'log'> {
  readonly dc: Dc | undefined;
  readonly resources: HostedResources;
  readonly boot: string | undefined;
  readonly hasServed: boolean;
}

/** Act on a fencing result, once. It may come from the local fencer, as the reply to a request, or from the DC. */
export function takeFencingResult(host: ResultHost, action: FencingAction): void {
  const { ledger, dc } = host;
  if (!ledger.end(action.id) || !isPowerOff(action)) return;
  if (isSameName(action.target, host.self.name)) {
    reactToOwnFencing(host, action);
    return;
  }
  if (!ledger.isConclusive(action)) {
    // The device works, so a DC that has given up may try again.
    dc?.recalculate('External Fencing Operation');
    return;
  }
  const node = ledger.markFenced(action.target, action.boot);
  if (!node) return;
  host.interlock.fenced({ node: node.id, boot: action.boot }, action.assumed === true);
  dc?.nodeFenced(node, action);
  host.resources.remotes.fenced(node.name);
}

function reactToOwnFencing({ boot, hasServed, options, emit, log }: ResultHost, action: FencingAction): void {
  if (survivesFencing(action, boot, hasServed)) {
    log('notice', 'This node has restarted since it was fenced; joining the cluster');
    emit({ kind: 'send', message: { kind: 'rejoin' } });
    return;
  }
  log('error', `We were allegedly just fenced by ${action.delegate ?? 'the cluster'} for ${action.origin}!`);
  emit({ kind: 'exit', status: options.statusOfFenced });
}
