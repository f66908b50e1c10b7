import { isTrue } from '../../../cib/options/boolean.js';
import { CibError } from '../../../cib/result/error.js';
import { unpackNvpairs } from '../../../cib/rules/nvpairs.js';
import { parseInterval } from '../../../cib/time/interval.js';
import { localTime } from '../../../cib/time/local.js';
import type { Element } from '../../../cib/xml/element.js';

/** What alerts can be about. */
export type AlertKind = 'node' | 'fencing' | 'resource' | 'attribute';

/** One alert agent and whom it is to tell, as the CIB's `alerts` section has it. */
export interface Recipient {
  /** Of the alert. */
  readonly id: string;
  /** The program. */
  readonly path: string;
  /** Whatever the agent makes of it: an address, a file; empty if there is none. */
  readonly recipient: string;
  readonly kinds: ReadonlySet<AlertKind>;
  /** Names of the attributes of interest; all if absent. */
  readonly attributes?: ReadonlySet<string> | undefined;
  /** Milliseconds. */
  readonly timeout: number;
  /** As for strftime(3). */
  readonly timestampFormat: string;
  /** Environment variables of the user's own. */
  readonly variables: ReadonlyMap<string, string>;
}

const DEFAULTS = {
  recipient: '',
  // Attributes change often: who wants to hear of them says so.
  kinds: new Set<AlertKind>(['node', 'fencing', 'resource']),
  timeout: 30_000,
  timestampFormat: '%H:%M:%S.%06N',
  variables: new Map<string, string>(),
};

const SELECTIONS: Readonly<Record<string, AlertKind>> = {
  select_nodes: 'node',
  select_fencing: 'fencing',
  select_resources: 'resource',
  select_attributes: 'attribute',
};

/** Everyone who is to be told, in the order of the `alerts` element. */
export function readRecipients(alerts: Element | undefined, now: Date): Recipient[] {
  return [...(alerts?.elements('alert') ?? [])].flatMap((alert) => {
    const path = alert.get('path');
    const common = path === undefined ? undefined : refine({ ...DEFAULTS, id: alert.id ?? '', path }, alert, now);
    if (!common) return [];
    const recipients = [...alert.elements('recipient')];
    if (recipients.length === 0) return [common];
    return recipients.flatMap(
      (recipient) => refine({ ...common, recipient: recipient.get('value') ?? '' }, recipient, now) ?? [],
    );
  });
}

/** With what an alert, or one of its recipients, has of its own. @returns undefined if it is disabled */
function refine(base: Recipient, xml: Element, now: Date): Recipient | undefined {
  const meta = unpackNvpairs(xml, 'meta_attributes', { now: localTime(now) }).values;
  const enabled = meta.get('enabled');
  if (enabled !== undefined && !isTrue(enabled)) return undefined;
  const variables = new Map(base.variables);
  for (const pair of xml.child('instance_attributes')?.elements('nvpair') ?? [])
    variables.set(pair.get('name') ?? '', pair.get('value') ?? '');
  return {
    ...base,
    ...selection(xml.child('select')),
    timeout: timeoutOf(meta.get('timeout')) ?? base.timeout,
    timestampFormat: meta.get('timestamp-format') ?? base.timestampFormat,
    variables,
  };
}

function selection(select: Element | undefined): Partial<Recipient> {
  const chosen = [...(select?.elements() ?? [])].filter(({ name }) => name in SELECTIONS);
  if (chosen.length === 0) return {};
  const names = chosen.flatMap((item) => [...item.elements('attribute')].flatMap((each) => each.get('name') ?? []));
  return {
    kinds: new Set(chosen.map(({ name }) => SELECTIONS[name] as AlertKind)),
    ...(names.length > 0 && { attributes: new Set(names) }),
  };
}

function timeoutOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  try {
    return parseInterval(text) || undefined;
  } catch (error) {
    if (error instanceof CibError) return undefined;
    throw error;
  }
}
