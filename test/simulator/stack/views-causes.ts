/** Reads causes from the text of `resource why`, as an operator does, and gives the commands that remove them. */
import { TICKET } from './configuration.js';
import { CAPACITY } from './views-cluster.js';
import type { Why } from './views-read.js';

export interface Named {
  readonly kind: 'location' | 'standby' | 'disabled' | 'failure' | 'ticket' | 'capacity' | 'node';
  /** The primitive that it affects. */
  readonly resource: string;
  /** A constraint, a node, or the resource that has the setting. */
  readonly subject: string;
}

function onNodes(resource: string, nodes: readonly string[], text: string): Named[] {
  const each = (kind: Named['kind'], id = resource): Named[] =>
    nodes.map((subject) => ({ kind, resource: id, subject }));
  const constraint = /^location constraint ([\w-]+)/.exec(text)?.[1];
  if (constraint) return [{ kind: 'location', resource, subject: constraint }];
  if (text === 'in standby') return each('standby');
  if (text.startsWith('insufficient capacity')) return each('capacity');
  if (/^(?:offline|unclean)/.test(text)) return each('node');
  return /\bfail/.test(text) ? each('failure', /^(?:\w+|fail count) of (\w+)/.exec(text)?.[1]) : [];
}

/** A line that only links a resource to another names nothing. */
function namedIn(line: string): Named[] {
  const text = line.replaceAll(/\b(store|db|p0|p1|pool):\d\b/g, '$1');
  const [, banned, nodes = '', reason = ''] = /^(\w+) cannot run on ([^:]+): (.*)/.exec(text) ?? [];
  if (banned) return onNodes(banned, nodes.split(', '), reason);
  const [, stopped, owner] = /^target-role of (\w+) is Stopped(?:, as is that of (\w+))?/.exec(text) ?? [];
  if (stopped) return [{ kind: 'disabled', resource: stopped, subject: owner ?? stopped }];
  if (text.startsWith('no instance of'))
    return [...text.matchAll(/location constraint ([\w-]+)/g)].flatMap(([each]) => onNodes('db', [], each));
  const patterns = [
    ['ticket', /^ticket \w+ is not granted \(constraint ([\w-]+)\)/],
    ['node', /waiting for (\w+) to be fenced/],
    ['node', /^fencing of (\w+)/],
  ] as const;
  return patterns.flatMap(([kind, pattern]) => {
    const subject = pattern.exec(text)?.[1];
    return subject ? { kind, resource: '', subject } : [];
  });
}

/** What will run once a node is fenced has obstacles or waits instead of causes. */
export const namedBy = ({ causes, obstacles, waits = [] }: Why): Named[] =>
  (causes.length > 0 ? causes : [...obstacles.map(({ text }) => text), ...waits.map(({ subject }) => subject)]).flatMap(
    namedIn,
  );

/** A node is repaired without a command. */
export function removalOf({ kind, resource, subject }: Named): string | undefined {
  return {
    location: `configure delete ${subject}`,
    standby: `node online ${subject}`,
    disabled: `resource start ${subject}`,
    failure: `resource cleanup ${resource} ${subject}`,
    ticket: `site ticket grant ${TICKET}`,
    capacity: `node utilization ${subject} set cpu ${10 * CAPACITY}`,
    node: undefined,
  }[kind];
}
