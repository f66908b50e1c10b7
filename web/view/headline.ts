/** The state of the cluster in one line: the cause first, then what it does to the services. */
import { firstOf } from '../../cib/order/lists.js';
import { hasSubject, labelText, subjectsOf } from '../../lib/services/obstacle-labels.js';
import { SERVICE_ACTIVITIES } from '../../lib/services/states.js';
import { isFenceAgent } from './agent.js';
import { highestPriorityFirst, newestFirst } from './order.js';
import { isInTrouble, isPartlyStopped, type Problem, problemsOf } from './problems.js';
import type { ClusterView, Place, ResourceView, ServiceView } from './view.js';

export interface Headline {
  readonly level: 'critical' | 'warning' | 'busy' | 'waiting' | 'good';
  readonly text: string;
  /** What it links to. */
  readonly subject?: Pick<Problem, 'node' | 'resource' | 'advice'> | undefined;
  /** The other problems of the cluster and its nodes. Those of services stand in their rows. */
  readonly rest: readonly Problem[];
}

const namesOf = (services: readonly ServiceView[]): string =>
  services.length === 2
    ? services.map(({ id }) => id).join(' and ')
    : firstOf(
        services.map(({ id }) => id),
        1,
      );

const capitalised = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export function headlineOf(view: ClusterView): Headline {
  const problems = problemsOf(view);
  const cause = causeIn(view, problems);
  const rest = problems.filter((problem) => problem.text !== cause?.text);
  const troubled = view.services.filter(isInTrouble).sort(highestPriorityFirst);
  const outage = outageText(troubled, fenceDevicesOf(view));
  const isRecovery = cause?.isFault === true || view.services.some(({ activity }) => activity === 'recovering');
  const work = workText(byImportance(view), isRecovery);
  const effects = [outage, work].filter(Boolean);
  const [first] = troubled;
  const subject = cause ?? (first && { resource: first.id });
  if (cause) {
    const level = outage || cause.level === 'critical' ? 'critical' : 'warning';
    const isFine = effects.length === 0 && cause.level === 'warning' && cause.node !== undefined;
    return {
      level,
      subject,
      rest,
      text: [cause.text, ...(isFine ? [allRunning(view).toLowerCase()] : effects)].join('; '),
    };
  }
  if (outage) return { level: 'critical', subject, rest, text: effects.join('; ') };
  if (work) return { level: isRecovery ? 'warning' : 'busy', rest, text: capitalised(work) };
  const ticket = missingTicketText(view.services);
  return ticket === undefined
    ? { level: 'good', rest, text: allRunning(view) }
    : { level: 'waiting', rest, text: ticket };
}

function missingTicketText(services: readonly ServiceView[]): string | undefined {
  const [ticket] = services.flatMap(({ holds }) => subjectsOf(holds, 'ticket'));
  if (ticket === undefined) return undefined;
  const dependent = services.filter(({ holds }) => subjectsOf(holds, 'ticket').includes(ticket));
  const waiting = dependent.filter(({ state }) => state === 'stopped');
  // A service may go on without its ticket, as with `loss-policy=freeze`.
  if (waiting.length === 0) return `This site lacks ticket ${ticket} for ${namesOf(dependent)}`;
  return `${namesOf(waiting)} ${waiting.length > 1 ? 'wait' : 'waits'} for ticket ${ticket}, which this site lacks`;
}

function allRunning({ services }: ClusterView): string {
  if (services.length === 0) return 'No services are configured';
  return `All ${services.some((each) => each.state === 'stopped' || isPartlyStopped(each)) ? 'enabled ' : ''}services are running`;
}

function causeIn({ summary, services, failures }: ClusterView, problems: readonly Problem[]): Problem | undefined {
  const [worst] = problems;
  if (worst?.level === 'critical') return worst;
  // The cluster recovers a lost node's services only after it has fenced the node.
  const fenced = summary[0]?.fenced ?? [];
  if (fenced.length > 0 && services.some(({ activity }) => activity !== undefined))
    return { level: 'critical', text: lostText(fenced), node: fenced[0] as string, isFault: true };
  const failed = services.find(isBrokenByFailure);
  const failure = failed && failures.filter(({ service }) => service === failed.id).sort(newestFirst)[0];
  if (failed && failure)
    return {
      level: 'critical',
      text: `${failure.resource} failed on ${failure.node}`,
      resource: failed.id,
      isFault: true,
    };
  const needed = new Set(services.filter(isInTrouble).flatMap(({ holds }) => subjectsOf(holds, 'needs')));
  const disabled = services.find(({ id, holds }) => needed.has(id) && holds.includes(labelText('stop')));
  if (disabled) return { level: 'critical', text: `${disabled.id} is disabled`, resource: disabled.id };
  return problems.find(({ level, isCause }) => isCause || (level === 'warning' && !services.some(isInTrouble)));
}

const isBrokenByFailure = (service: ServiceView): boolean =>
  service.state === 'failed' ||
  service.activity === 'recovering' ||
  (isInTrouble(service) && hasSubject(service.holds, 'threshold'));

const lostText = (nodes: readonly string[]): string => `${nodes.join(', ')} ${nodes.length > 1 ? 'were' : 'was'} lost`;

const OUTAGES = ['multi-active', 'down', 'failed', 'unreachable', 'degraded', 'unknown'];

/** On an unreachable node it may still serve, and a second copy is worse than none. */
const outageWord = ({ state, isDown }: ServiceView): string =>
  isDown && state !== 'unreachable' && state !== 'multi-active' ? 'down' : state;

const fenceDevicesOf = ({ resources }: ClusterView): Set<string> =>
  new Set(resources.filter(({ agent }) => isFenceAgent(agent)).map(({ id }) => id));

/** A service that needs another one comes after it, and fence devices come last. */
function outageText(services: readonly ServiceView[], devices: ReadonlySet<string>): string {
  const rankOf = ({ id, holds }: ServiceView): number => (devices.has(id) ? 2 : Number(hasSubject(holds, 'needs')));
  const bestRank = (all: readonly ServiceView[]): number => Math.min(...all.map(rankOf));
  return OUTAGES.map((word) => ({ word, all: services.filter((each) => outageWord(each) === word) }))
    .filter(({ all }) => all.length > 0)
    .sort((a, b) => bestRank(a.all) - bestRank(b.all))
    .map(({ word, all }) => {
      const names = namesOf(all.sort((a, b) => rankOf(a) - rankOf(b)));
      return word === 'unknown'
        ? `the state of ${names} is unknown`
        : `${names} ${all.length > 1 ? 'are' : 'is'} ${word}`;
    })
    .join('; ');
}

/**
 * A service that an operator moves comes first. Fence devices, and clones that still serve on some node, come last.
 * Otherwise, the priority decides.
 */
function byImportance({ services, resources }: ClusterView): ServiceView[] {
  const isServing = ({ state }: Place): boolean => state === 'started' || state === 'promoted';
  const isMinor = ({ agent, places, lacksPrimary }: ResourceView): boolean =>
    isFenceAgent(agent) || (places.length > 1 && !lacksPrimary && places.some(isServing));
  const minor = new Set(resources.filter(isMinor).map(({ id }) => id));
  const rankOf = ({ id, activity, holds }: ServiceView): number =>
    activity === 'moving' && hasSubject(holds, 'move') ? 0 : minor.has(id) ? 2 : 1;
  return services.toSorted((a, b) => rankOf(a) - rankOf(b) || highestPriorityFirst(a, b));
}

/** Without a fault, it names the activity that the others follow from. */
function workText(services: readonly ServiceView[], isRecovery: boolean): string {
  const busy = services.filter(({ state, activity }) => activity !== undefined || state === 'changing');
  const byActivity = SERVICE_ACTIVITIES.map((activity) => busy.filter((each) => each.activity === activity));
  const lead = byActivity.find((all) => all.length > 0);
  if (!lead) return busy.length > 0 ? `changing ${namesOf(busy)}` : '';
  const others = busy.filter((each) => !lead.includes(each));
  const returning = busy.filter(({ activity }) => activity !== 'stopping');
  if (isRecovery && returning.length > 0) return `recovering ${namesOf(returning)}`;
  return `${lead[0]?.activity} ${namesOf(lead)}${others.length > 0 ? `, with ${others.length} more changing` : ''}`;
}
