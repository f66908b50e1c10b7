import { isProbe, operationName } from '../../../cib/cluster/operations/key.js';
import { describeRefusal } from '../../../cib/document/blocks.js';
import { type ClusterEvent, describeIgnored } from '../../os/logging/events.js';
import { QUOTED_LINES, quoting } from '../live/quote.js';

/** Descriptions and classification of events. */

const quote = quoting(undefined);

const reasonSuffix = (reason: string | undefined): string => (reason ? `: ${reason}` : '');

const duration = (time: number): string => (time < 1000 ? `${time} ms` : `${(time / 1000).toFixed(1)} s`);

export function eventText(event: ClusterEvent): string {
  switch (event.kind) {
    case 'member':
      return `${event.target} has joined`;
    case 'lost':
      return `${event.target} is lost`;
    case 'left':
      return `${event.target} has left`;
    case 'quorum':
      return event.quorate ? 'quorum is acquired' : 'quorum is lost';
    case 'coordinator':
      return `${event.target} is elected DC`;
    case 'transition': {
      const { transition, input, actions, reasons } = event;
      const count = `${actions} ${actions === 1 ? 'action' : 'actions'}`;
      return `transition ${transition} begins with ${count} (${input})${reasonSuffix(reasons.join(', '))}`;
    }
    case 'transition-end': {
      const { transition, outcome, reason } = event;
      const complete = reason === undefined ? 'is complete' : 'has ended';
      const how = { complete, stopped: 'was aborted', terminated: 'was terminated' }[outcome];
      return `transition ${transition} ${how}${reasonSuffix(reason)}`;
    }
    case 'action':
      return actionText(event);
    case 'slow':
      return `${event.action} of ${event.resource} is still running after ${duration(event.took)} (${quote(event.output, QUOTED_LINES).join(' | ')})`;
    case 'ignored':
      return describeIgnored(event);
    case 'fencing':
      return `${event.client} requested fencing of ${event.target} (${event.action})`;
    case 'fenced': {
      const { target, action, succeeded, delegate, device, client, origin, reason, output } = event;
      const how = succeeded ? 'was fenced' : 'COULD NOT BE FENCED';
      const by = delegate === undefined ? '' : ` by ${delegate}`;
      const lines = quote(output, QUOTED_LINES).join(' | ');
      const cause = succeeded || device === undefined ? '' : ` (device ${device}${reasonSuffix(lines)})`;
      return `${target} ${how} (${action})${by} for ${client} on ${origin}${reasonSuffix(reason)}${cause}`;
    }
    case 'refusal':
      return `the interlock refused the ${describeRefusal(event)}`;
    case 'attribute':
      return event.value === undefined
        ? `${event.name} of ${event.target} was deleted`
        : `${event.name} of ${event.target} is ${event.value}`;
    case 'configuration':
      return `configuration ${event.version} by ${event.user}${reasonSuffix(event.command ?? event.client)}`;
    case 'started':
      return 'cluster services are starting';
    case 'stopping':
      return 'cluster services are stopping';
    case 'stopped':
      return 'cluster services have stopped';
    case 'daemon':
      return `${event.daemon} ${event.end}`;
    case 'problem':
      return `${event.level}: ${event.text}`;
    default:
      // A newer release wrote it.
      return `unknown event: ${(event satisfies never as ClusterEvent).kind}`;
  }
}

type ActionEvent = Extract<ClusterEvent, { kind: 'action' }>;

/** Earlier releases have logged such a probe as failed. */
const findsRunning = ({ action, interval, result }: ActionEvent): boolean =>
  isProbe(action, interval) && /^(?:ok|promoted|master)(?: \(degraded\))?$/i.test(result);

function actionText(event: ActionEvent): string {
  const { resource, action, interval, target, result, failed, reason, output, took } = event;
  const what = `${operationName(action, interval)} of ${resource} on ${target}`;
  if (findsRunning(event)) return `${what} found it running after ${duration(took)}: ${result}`;
  const detail = [...new Set([...(reason ? [reason] : []), ...quote(output, QUOTED_LINES)])].join(' | ');
  return `${what} ${failed ? 'FAILED' : 'ended'} after ${duration(took)}: ${result}${failed && detail ? ` (${detail})` : ''}`;
}

/** Attributes that change often, or duplicate other events. */
const MINOR = /^(?:last-failure-|master-|shutdown$|probe_complete$|#)/;

/** Whether an event is shown at detail level 0. */
export function isNoteworthy(event: ClusterEvent): boolean {
  switch (event.kind) {
    case 'action':
      return event.failed || findsRunning(event) || !['monitor', 'notify'].includes(event.action);
    case 'slow':
      return false;
    case 'attribute':
      return !MINOR.test(event.name);
    case 'transition':
    case 'transition-end':
      return event.actions > 0;
    case 'problem':
      return event.level !== 'warning';
    default:
      return true;
  }
}

/** Events whose subject is the node that logged them. */
const LOCAL_KINDS: ReadonlySet<ClusterEvent['kind']> = new Set([
  ...(['started', 'stopping', 'stopped', 'daemon', 'problem'] as const),
]);

/** The node or resource that an event concerns, if any. */
export function subjectsOf(event: ClusterEvent, node: string): { readonly node?: string; readonly resource?: string } {
  if (event.kind === 'action' && event.failed && !findsRunning(event))
    return { node: event.target, resource: event.resource };
  if (event.kind === 'action' || event.kind === 'slow' || event.kind === 'ignored' || event.kind === 'refusal')
    return { resource: event.resource };
  if (event.kind === 'attribute') {
    const resource = /^(?:fail-count|last-failure)-(.*?)(?:#.*)?$/.exec(event.name)?.[1];
    return resource === undefined ? { node: event.target } : { resource };
  }
  if ('target' in event) return { node: event.target };
  return LOCAL_KINDS.has(event.kind) ? { node } : {};
}
