import type { ResourceChange, TransitionChange } from '../../../cib/cluster/model/graph.js';
import { Role, roleName } from '../../../cib/cluster/model/role.js';

/** Columns count bytes, as Pacemaker does. */
const pad = (text: string, width: number): string => text + ' '.repeat(Math.max(0, width - Buffer.byteLength(text)));
const padLeft = (text: string, width: number): string => text.padStart(width - Buffer.byteLength(text) + text.length);

const MIN_WIDTH = 5;

/** Column widths that grow with their content. */
class Columns {
  private names = MIN_WIDTH;
  private wide = MIN_WIDTH;

  widenFor(change: TransitionChange): void {
    if (change.kind === 'node') return;
    const length = Buffer.byteLength(change.resource);
    if (length > this.names) this.names = length + 2;
    this.wide = Math.max(this.wide, Buffer.byteLength(placementText(change)));
  }

  /** Undefined for a node change without a reason. */
  line(change: TransitionChange): string | undefined {
    if (change.kind === 'node')
      return change.reason === undefined ? undefined : `${change.task} ${change.node} '${change.reason}'`;
    const where = padLeft(placementText(change), this.wide);
    return `${change.change.padEnd(8)}   ${pad(change.resource, this.names)}   ( ${where} )${reasonText(change)}`;
  }
}

/** Changes as lines of the summary, in columns as wide as the widest entries need. */
export function changeLines(changes: readonly TransitionChange[]): string[] {
  const columns = new Columns();
  for (const change of changes) columns.widenFor(change);
  return changes.flatMap((change) => {
    const line = columns.line(change);
    return line === undefined ? [] : [line];
  });
}

/** Lines for the log, where columns widen as longer entries appear. */
export function* changeLog(changes: readonly TransitionChange[]): Generator<string> {
  const columns = new Columns();
  for (const change of changes) {
    columns.widenFor(change);
    const line = columns.line(change);
    if (line !== undefined) yield line;
  }
}

function reasonText({ reason, blocked }: ResourceChange): string {
  if (reason !== undefined) return `  due to ${reason}${blocked ? ' (blocked)' : ''}`;
  return blocked ? '  blocked' : '';
}

/** Roles are shown only for promotable resources. */
export const showsRoles = ({ role, nextRole }: ResourceChange): boolean =>
  role > Role.started || nextRole > Role.unpromoted;

function placementText(change: ResourceChange): string {
  const { origin, destination, role, nextRole } = change;
  const roles = showsRoles(change);
  const now = roleName(role);
  const then = roleName(nextRole);
  if (origin === undefined) return roles ? `${now} -> ${then} ${destination}` : (destination ?? '');
  if (destination === undefined) return roles ? `${now} ${origin}` : origin;
  if (role === nextRole) {
    if (origin === destination) return roles ? `${now} ${origin}` : origin;
    return roles ? `${origin} -> ${destination} ${now}` : `${origin} -> ${destination}`;
  }
  return origin === destination ? `${now} -> ${then} ${origin}` : `${now} ${origin} -> ${then} ${destination}`;
}
