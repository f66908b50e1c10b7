/** Wording that the shell and the web UI share. */
import type { Cause, Downtime, Interruption } from './incident.js';

export function secondsText(seconds: number): string {
  if (seconds < 99.95) return `${seconds.toFixed(1)}s`;
  const whole = Math.round(seconds);
  const minutes = Math.floor(whole / 60);
  return minutes < 60 ? `${minutes}m${whole % 60}s` : `${Math.floor(minutes / 60)}h${minutes % 60}m`;
}

export function changeText({ change, from, to }: Interruption): string {
  switch (change) {
    case 'stop':
      return `stopped on ${from}`;
    case 'restart':
      return `restarted on ${from}`;
    case 'move':
      return `moved from ${from} to ${to}`;
    case 'migration':
      return `migrated from ${from} to ${to}`;
    case 'demotion':
      if (to === undefined) return `no longer promoted on ${from}`;
      return to === from ? `promoted again on ${to}` : `promoted on ${to} instead of ${from}`;
  }
}

export const causeText = ({ kind, text }: Cause): string => (kind === 'unknown' ? 'cause unknown' : text);

const lengthOf = ({ downtime }: Interruption): number => downtime?.seconds ?? Number.MAX_VALUE;

export const longestFirst = (interruptions: readonly Interruption[]): Interruption[] =>
  interruptions.toSorted((a, b) => lengthOf(b) - lengthOf(a));

function downtimeLines({ seconds, detection, fencing, waiting, agents, slowest }: Downtime): string[] {
  const bound = detection === undefined ? 'an unknown time' : `up to ${secondsText(detection)}`;
  return [
    `${secondsText(seconds)}${detection === 0 ? '' : `, plus ${bound} before detection`}`,
    `fencing ${secondsText(fencing)}, waiting ${secondsText(waiting)}, agents ${secondsText(agents)}`,
    `slowest step: ${slowest.text} (${secondsText(slowest.seconds)})`,
  ];
}

function withoutDowntime({ resource, partial, change }: Interruption): string {
  if (partial) return 'none: other instances kept running';
  return change === 'migration' ? 'none: live migration' : `not ended; see \`resource why ${resource}\``;
}

/** The lines that follow the cause, by heading. */
export function sectionsOf(interruption: Interruption): Readonly<Record<string, readonly string[]>> {
  const { chain, placement, downtime, gaps } = interruption;
  return {
    Chain: chain,
    Placement: placement,
    Downtime: downtime ? downtimeLines(downtime) : [withoutDowntime(interruption)],
    Evidence: gaps,
  };
}
