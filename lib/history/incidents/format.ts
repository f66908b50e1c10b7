/** Formats incidents for both the shell and the web UI. */
import type { Cause, Downtime, Incident, Interruption } from './incident.js';

export function secondsText(seconds: number): string {
  if (seconds < 99.95) return `${seconds.toFixed(1)}s`;
  const whole = Math.round(seconds);
  const minutes = Math.floor(whole / 60);
  return minutes < 60 ? `${minutes}m${whole % 60}s` : `${Math.floor(minutes / 60)}h${minutes % 60}m`;
}

export function changeText(interruption: Interruption): string {
  const { deleted, renamedTo } = interruption;
  // Where the downtime is not counted, its text names the rename.
  return placeText(interruption) + (renamedTo && !deleted ? `, renamed to ${renamedTo}` : '');
}

function placeText({ change, from, to }: Interruption): string {
  switch (change) {
    case 'stop':
      return `stopped on ${from}`;
    case 'restart':
      return `restarted on ${to}`;
    case 'move':
      return `moved from ${from} to ${to}`;
    case 'migration':
      return `migrated from ${from} to ${to}`;
    case 'recovery':
      return `found running again on ${from}, without a start`;
    case 'start':
      return `failed to start on ${from}${to === undefined ? '' : `, and started on ${to}`}`;
    case 'fencing':
      return 'was fenced';
    case 'demotion':
      if (to === undefined) return `no longer promoted on ${from}`;
      return to === from ? `promoted again on ${to}` : `promoted on ${to} instead of ${from}`;
  }
}

const causeText = ({ kind, text }: Cause): string => (kind === 'unknown' ? 'cause unknown' : text);

/** The last failure on a node before its fencing. */
function failureBeforeFencing(node: string, chain: readonly string[]): string[] {
  const earlier = chain.slice(0, Math.max(0, chain.indexOf(`${node} was fenced`)));
  return earlier.filter((link) => link.includes(` on ${node} failed: `)).slice(-1);
}

/** The title gives the cause, a commit's first change, the first failure that followed, and any fencing that the cause does not imply. */
export function incidentTitle({ cause, interruptions, steps }: Incident): string {
  const change = cause.kind === 'commit' ? (interruptions[0]?.chain.slice(0, 1) ?? []) : [];
  const implied = cause.kind === 'node-lost' || cause.kind === 'fencing' ? cause.node : undefined;
  const fencing = steps
    .filter(({ kind, failed, node }) => kind === 'fencing' && !failed && node !== implied)
    .flatMap(({ node }) => [
      ...interruptions.flatMap(({ chain }) => failureBeforeFencing(node, chain)),
      `${node} was fenced`,
    ]);
  const failures = interruptions.flatMap(({ chain }) => chain.filter((link) => / on \S+ failed: /.test(link)));
  const failure = cause.kind === 'failure' || fencing.length > 0 ? [] : failures.slice(0, 1);
  return [...new Set([causeText(cause), ...change, ...failure, ...fencing])].join('; ');
}

/** `1.5s`, `1.5s to 4.0s`, `at least 1.5s` or `up to 4.0s`. */
export function boundsText({ atLeast, atMost }: Pick<Downtime, 'atLeast' | 'atMost'>): string {
  if (atMost === undefined) return atLeast === 0 ? 'for an unknown time' : `at least ${secondsText(atLeast)}`;
  if (atMost === atLeast) return secondsText(atLeast);
  return `${atLeast === 0 ? 'up' : secondsText(atLeast)} to ${secondsText(atMost)}`;
}

export const isStillDown = ({ downtime, deleted, disabled }: Interruption): boolean =>
  !downtime && !deleted && !disabled;

export function downText({ downtime, deleted, disabled, renamedTo }: Interruption): string {
  if (downtime) return `down ${boundsText(downtime)}`;
  if (!deleted) return disabled ? 'disabled' : 'still down';
  return renamedTo ? `renamed to ${renamedTo}` : 'deleted';
}

const lengthOf = (each: Interruption): number => each.downtime?.seconds ?? (isStillDown(each) ? Number.MAX_VALUE : -1);

/** The sort is stable. */
export const unplannedFirst = (incidents: readonly Incident[]): Incident[] =>
  incidents.toSorted((a, b) => Number(a.planned) - Number(b.planned));

export const longestFirst = (interruptions: readonly Interruption[]): Interruption[] =>
  interruptions.toSorted((a, b) => lengthOf(b) - lengthOf(a));

function downtimeLines(downtime: Downtime): string[] {
  const { seconds, detection, atLeast, unconfirmed, fencing, waiting, agents, slowest } = downtime;
  if (atLeast === 0 && !unconfirmed) return [`${boundsText(downtime)}: the cluster did not see it end`];
  const bound = detection === undefined ? 'an unknown time' : `up to ${secondsText(detection)}`;
  return [
    `${secondsText(seconds)}${detection === 0 ? '' : `, plus ${bound} before detection`}`,
    `fencing ${secondsText(fencing)}, waiting ${secondsText(waiting)}, agents ${secondsText(agents)}`,
    `slowest step: ${slowest.text} (${secondsText(slowest.seconds)})`,
    ...(unconfirmed ? [`up to ${secondsText(unconfirmed)} less if the node was only cut off and kept serving`] : []),
  ];
}

function withoutDowntime({ resource, partial, deleted, renamedTo, change }: Interruption): string {
  if (partial) return 'not counted: another instance kept running';
  if (deleted && renamedTo) return `not counted: ${resource} was renamed to ${renamedTo}`;
  if (deleted)
    return change === 'demotion' ? `none: ${resource} is no longer promotable` : `not counted: ${resource} was deleted`;
  return change === 'migration' ? 'none: live migration' : `not ended; see \`resource why ${renamedTo ?? resource}\``;
}

const outputLines = ({ outputs = [] }: Interruption): string[] => [
  ...outputs.flatMap(({ operation, resource, node, lines }) => [
    `${operation} of ${resource} on ${node}:`,
    ...lines.map((line) => `| ${line}`),
  ]),
  ...outputs.slice(0, 1).map(({ resource }) => `for more, run \`crm resource logs ${resource.replace(/:\d+$/, '')}\``),
];

/** The lines that follow the cause, by heading. */
export function sectionsOf(interruption: Interruption): Readonly<Record<string, readonly string[]>> {
  const { change, otherCauses, chain, placement, downtime, gaps } = interruption;
  return {
    Also: otherCauses.map(
      ({ text, sufficient }) => `${text} (${sufficient ? 'sufficient by itself' : 'also necessary'})`,
    ),
    Chain: chain,
    Output: outputLines(interruption),
    Placement: placement,
    Downtime: downtime ? downtimeLines(downtime) : change === 'fencing' ? [] : [withoutDowntime(interruption)],
    Evidence: gaps,
  };
}
