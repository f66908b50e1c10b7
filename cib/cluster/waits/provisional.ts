import { provisionalChangesIn } from '../../document/provisional.js';
import type { Element } from '../../xml/element.js';
import type { Wait } from './wait.js';

/** It holds up no resource, only the acknowledgement of changes. */
export function provisionalWaits(cib: Element, program = 'crm'): Wait[] {
  const notice = provisionalChangesIn(cib);
  if (!notice) return [];
  const { absent, isFenceable } = notice;
  const nodes = absent.join(', ');
  const end = isFenceable ? 'Let the fencing finish, or reconnect' : 'Start';
  const start = isFenceable ? '' : ` with \`${program} cluster start ${absent.join(' ')}\``;
  return [
    {
      kind: 'provisional',
      subject: `${nodes} to ${isFenceable ? 'be fenced' : 'return'}, so that changes become final`,
      detail: `Changes of the configuration are provisional: they take effect, but later ones on ${nodes} would replace them.`,
      remedy: `${end} ${nodes}${start}. To go on without, power ${nodes} off and only then run: crm cib accept`,
    },
  ];
}
