import { isTrue } from '../../../cib/options/boolean.js';
import { unpackNvpairs } from '../../../cib/rules/nvpairs.js';
import { tryInterval } from '../../../cib/time/interval.js';
import { localTime } from '../../../cib/time/local.js';
import type { Element } from '../../../cib/xml/element.js';

export type AlertKind = 'node' | 'fencing' | 'resource' | 'attribute';

/** An alert agent with one of its recipients, from the CIB's `alerts` section. */
export interface Recipient {
  /** The alert's id. */
  readonly id: string;
  /** The agent's path. */
  readonly path: string;
  /** An agent-specific value, such as an address or a file; empty without a recipient. */
  readonly recipient: string;
  readonly kinds: ReadonlySet<AlertKind>;
  /** Names of the attributes of interest; all if absent. */
  readonly attributes?: ReadonlySet<string> | undefined;
  /** Milliseconds. */
  readonly timeout: number;
  /** As for strftime(3). */
  readonly timestampFormat: string;
  /** Instance attributes, passed as environment variables. */
  readonly variables: ReadonlyMap<string, string>;
}

const DEFAULTS = {
  recipient: '',
  // Attribute alerts are frequent, so they must be selected explicitly.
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

/** The enabled recipients, in configuration order. */
export function readRecipients(alerts: Element | undefined, now: Date): Recipient[] {
  return (alerts?.elements('alert') ?? []).flatMap((alert) => {
    const path = alert.get('path');
    const common =
      path === undefined ? undefined : applySettings({ ...DEFAULTS, id: alert.id ?? '', path }, alert, now);
    if (!common) return [];
    const recipients = alert.elements('recipient');
    if (recipients.length === 0) return [common];
    return recipients.flatMap(
      (recipient) => applySettings({ ...common, recipient: recipient.get('value') ?? '' }, recipient, now) ?? [],
    );
  });
}

/**
 * Applies the settings of an alert or recipient element.
 * @returns undefined if it is disabled
 */
function applySettings(base: Recipient, xml: Element, now: Date): Recipient | undefined {
  const meta = unpackNvpairs(xml, 'meta_attributes', { now: localTime(now) }).values;
  const enabled = meta.get('enabled');
  if (enabled !== undefined && !isTrue(enabled)) return undefined;
  const variables = new Map(base.variables);
  for (const pair of xml.child('instance_attributes')?.elements('nvpair') ?? [])
    variables.set(pair.get('name') ?? '', pair.get('value') ?? '');
  return {
    ...base,
    ...selection(xml.child('select')),
    timeout: tryInterval(meta.get('timeout') ?? '0') || base.timeout,
    timestampFormat: meta.get('timestamp-format') ?? base.timestampFormat,
    variables,
  };
}

function selection(select: Element | undefined): Partial<Recipient> {
  const chosen = (select?.elements() ?? []).filter(({ name }) => name in SELECTIONS);
  if (chosen.length === 0) return {};
  const names = chosen.flatMap((item) => item.elements('attribute').flatMap((each) => each.get('name') ?? []));
  return {
    kinds: new Set(chosen.map(({ name }) => SELECTIONS[name] as AlertKind)),
    ...(names.length > 0 && { attributes: new Set(names) }),
  };
}
