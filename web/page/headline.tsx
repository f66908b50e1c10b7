import { CircleCheck, Hourglass, LoaderCircle, OctagonAlert, TriangleAlert, Wrench } from 'lucide-preact';
import { hasSubject } from '../../lib/services/obstacle-labels.js';
import type { Headline } from '../view/headline.js';
import { isPartlyStopped } from '../view/problems.js';
import type { ClusterView } from '../view/view.js';
import { useCommands } from './change.js';
import { useMay } from './rights.js';
import { linkTo } from './route.js';
import { timeText } from './time.js';

const MAX_LISTED = 6;
const MAX_LISTED_WAITS = 2;
const RECENT_FAULT_MS = 24 * 3_600_000;

export const LEVEL_ICONS = {
  good: CircleCheck,
  waiting: Hourglass,
  busy: LoaderCircle,
  warning: TriangleAlert,
  critical: OctagonAlert,
};

interface Props {
  readonly view: ClusterView;
  readonly headline: Headline;
}

/** The state in one line, then the lesser problems. */
export function Banner({ view, headline: { level, text, subject, rest } }: Props) {
  const waits = rest.filter(({ advice }) => advice).slice(0, MAX_LISTED_WAITS);
  const others = rest.filter(({ advice }) => !advice);
  const isInMaintenance = view.summary[0]?.maintenance;
  const run = useCommands();
  const may = useMay();
  // On a phone, the recent events are out of view.
  const fault = view.events.find(({ isFault, time }) => isFault && Date.now() - time < RECENT_FAULT_MS);
  const Icon = LEVEL_ICONS[level];
  return (
    <section class={`verdict ${level}`} aria-live="polite">
      <span class="badge">
        <Icon />
      </span>
      <h1>
        <Linked text={text} subject={subject} />
      </h1>
      {may('properties') && (
        <button type="button" onClick={() => run(`property set maintenance-mode=${!isInMaintenance}`)}>
          <Wrench />
          <span>{isInMaintenance ? 'End maintenance mode' : 'Maintenance mode'}</span>
        </button>
      )}
      <ul>
        <li class="counts">{countsOf(view)}</li>
        {fault && level === 'good' && (
          <li class="latest">
            <Linked text={fault.text} subject={fault} /> · <time>{timeText(fault.time)}</time>
          </li>
        )}
        {others.slice(0, MAX_LISTED).map((problem) => (
          <li key={problem.text} class={problem.level}>
            <Linked text={problem.text} subject={problem} />
          </li>
        ))}
        {others.length > MAX_LISTED && <li>and {others.length - MAX_LISTED} more</li>}
        {waits.map((wait) => (
          <li key={`${wait.node} ${wait.resource}`}>
            <details>
              <summary>{wait.text}</summary>
              <p>{wait.advice}</p>
            </details>
          </li>
        ))}
      </ul>
      {subject?.advice && <p>{subject.advice}</p>}
    </section>
  );
}

/** A text, linked to its resource or node. */
export function Linked({ text, subject }: { readonly text: string; readonly subject: Headline['subject'] }) {
  if (subject?.resource !== undefined) return <a href={linkTo('resource', subject.resource)}>{text}</a>;
  return subject?.node === undefined ? text : <a href={linkTo('node', subject.node)}>{text}</a>;
}

export const plural = (count: number, what: string): string => `${count} ${what}${count === 1 ? '' : 's'}`;

export function countsOf({ nodes, services }: ClusterView): string {
  const online = nodes.filter(({ state }) => state !== 'offline' && state !== 'unclean' && state !== 'pending').length;
  const running = services.filter((each) => each.state === 'running' && !isPartlyStopped(each)).length;
  const stopped = services.filter(({ state }) => state === 'stopped');
  const waiting = stopped.filter(({ holds }) => hasSubject(holds, 'ticket')).length;
  const disabled = stopped.length - waiting;
  return [
    `${online} of ${plural(nodes.length, 'node')} online`,
    `${running} of ${plural(services.length, 'service')} running`,
    ...(waiting > 0 ? [`${waiting} waiting for a ticket`] : []),
    ...(disabled > 0 ? [`${disabled} disabled`] : []),
  ].join(' · ');
}

const MARKS: Readonly<Record<Headline['level'], string>> = {
  critical: '🔴',
  warning: '🟠',
  busy: '',
  waiting: '',
  good: '',
};

/**
 * The title of the browser's tab.
 * @param warning why the status may be out of date
 */
export function titleOf(name: string, headline: Headline | undefined, warning: string | undefined): string {
  if (warning !== undefined) return `${MARKS.warning} No status · ${name}`;
  return headline && MARKS[headline.level] ? `${MARKS[headline.level]} ${headline.text} · ${name}` : name;
}
