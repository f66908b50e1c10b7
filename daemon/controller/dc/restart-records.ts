/** The CIB changes by which the DC remembers a restart that must wait for a running action. */
import { ENDS_RESTART, RECORD_RESTARTS, RESTART, type RestartRecord } from '../../../cib/document/restarts.js';
import type { Request } from '../../../cib/operations/request.js';
import { Element } from '../../../cib/xml/element.js';
import { xpathLiteral } from '../../../cib/xpath/literal.js';
import type { GraphAction } from '../transition/graph.js';

/** A record is written when the prerequisite's action begins, and removed when the dependant's stop does. */
export function recordRestarts({ parameters }: GraphAction): Request[] {
  const ended = parameters[`CRM_meta_${ENDS_RESTART}`];
  if (ended !== undefined) {
    const xpath = `/cib/status/${RESTART}[@id=${xpathLiteral(ended)}]`;
    return [{ operation: 'delete', xpath, options: { multiple: true } }];
  }
  const records: RestartRecord[] = JSON.parse(parameters[`CRM_meta_${RECORD_RESTARTS}`] ?? '[]');
  return records.map((record) => ({
    operation: 'modify',
    section: 'status',
    input: new Element(RESTART, { ...record }),
    options: { canCreate: true },
  }));
}
