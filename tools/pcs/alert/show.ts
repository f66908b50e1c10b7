import type { Element } from '../../../cib/xml/element.js';
import { exportedValues, warnOmitted } from '../editing/export.js';
import { firstSetLines, type SetData, setsOf } from '../editing/nvset-text.js';
import type { Reports } from '../output/reports.js';
import { indented, listed, shellPairs, shellWord } from '../output/text.js';

/** The fields that alerts and recipients share in the JSON output. */
interface CommonData {
  readonly id: string;
  readonly description: string | null;
  readonly meta_attributes: readonly SetData[];
  readonly instance_attributes: readonly SetData[];
}

interface RecipientData extends CommonData {
  readonly value: string;
}

interface AlertData extends CommonData {
  readonly path: string;
  readonly recipients: readonly RecipientData[];
  readonly select: SelectData | null;
}

/** The events that an alert receives. Without a selection it receives all. */
interface SelectData {
  readonly nodes: boolean;
  readonly fencing: boolean;
  readonly resources: boolean;
  readonly attributes: boolean;
  readonly attributes_select: readonly { readonly id: string; readonly name: string }[];
}

export const alertData = (alert: Element): AlertData => ({
  id: alert.id ?? '',
  path: alert.get('path') ?? '',
  description: alert.get('description') ?? null,
  recipients: alert.elements('recipient').map((recipient) => ({
    id: recipient.id ?? '',
    value: recipient.get('value') ?? '',
    description: recipient.get('description') ?? null,
    meta_attributes: setsOf(recipient, 'meta_attributes'),
    instance_attributes: setsOf(recipient, 'instance_attributes'),
  })),
  select: selectData(alert.child('select')),
  meta_attributes: setsOf(alert, 'meta_attributes'),
  instance_attributes: setsOf(alert, 'instance_attributes'),
});

function selectData(select: Element | undefined): SelectData | null {
  if (!select) return null;
  const has = (name: string): boolean => select.child(`select_${name}`) !== undefined;
  const named = select.elements('select_attributes').flatMap((each) => each.elements('attribute'));
  return {
    nodes: has('nodes'),
    fencing: has('fencing'),
    resources: has('resources'),
    attributes: has('attributes'),
    attributes_select: named.map((attribute) => ({ id: attribute.id ?? '', name: attribute.get('name') ?? '' })),
  };
}

const valueLines = ({ instance_attributes, meta_attributes }: CommonData): string[] => [
  ...firstSetLines(instance_attributes, 'Attributes'),
  ...firstSetLines(meta_attributes, 'Meta Attributes'),
];

const descriptionLines = ({ description }: CommonData): string[] =>
  description ? [`Description: ${description}`] : [];

export function alertLines(alert: AlertData): string[] {
  const recipients = alert.recipients.flatMap((recipient) => [
    `Recipient: ${recipient.id}`,
    ...indented([...descriptionLines(recipient), `Value: ${recipient.value}`, ...valueLines(recipient)]),
  ]);
  const lines = [
    ...descriptionLines(alert),
    `Path: ${alert.path}`,
    ...(recipients.length === 0 ? [] : ['Recipients:', ...indented(recipients)]),
    ...(alert.select ? ['Receives:', ...indented(selectLines(alert.select))] : []),
    ...valueLines(alert),
  ];
  return [`Alert: ${alert.id}`, ...indented(lines)];
}

function selectLines(select: SelectData): string[] {
  const plain = (['nodes', 'fencing', 'resources'] as const).filter((name) => select[name]);
  if (!select.attributes) return plain;
  const names = listed(select.attributes_select.map(({ name }) => name));
  return [...plain, `attributes${names === '' ? '' : `: ${names}`}`];
}

/** Commands that recreate the alert. */
export function alertCommands(alert: AlertData, reports: Reports): string[] {
  if (alert.path === '') {
    warnOmitted(reports, `alert '${alert.id}', which has no path`);
    return [];
  }
  if (alert.select) warnOmitted(reports, `the event selection of alert '${alert.id}'`);
  return [
    commandFor(`pcs -- alert create path=${shellWord(alert.path)} id=${shellWord(alert.id)}`, alert, reports),
    ...alert.recipients.flatMap((recipient) => {
      if (recipient.value === '') {
        warnOmitted(reports, `recipient '${recipient.id}', which has no value`);
        return [];
      }
      const isRepeated = alert.recipients.find(({ value }) => value === recipient.value) !== recipient;
      const names = `value=${shellWord(recipient.value)} id=${shellWord(recipient.id)}`;
      return commandFor(
        `pcs ${isRepeated ? '--force ' : ''}-- alert recipient add ${shellWord(alert.id)} ${names}`,
        recipient,
        reports,
      );
    }),
  ];
}

function commandFor(
  prefix: string,
  { id, description, instance_attributes, meta_attributes }: CommonData,
  reports: Reports,
): string {
  const set = (keyword: string, sets: readonly SetData[]): string[] => {
    const pairs = exportedValues(sets, reports);
    return pairs.length > 0 ? [`${keyword} ${shellPairs(pairs)}`] : [];
  };
  if (description === '') warnOmitted(reports, `the empty description of '${id}'`);
  const descriptionOption = description ? [`description=${shellWord(description)}`] : [];
  return [prefix, ...descriptionOption, ...set('options', instance_attributes), ...set('meta', meta_attributes)].join(
    ' ',
  );
}

/** An alert in pcsd's legacy JSON format. */
export function legacyAlertData(alert: Element): unknown {
  const commonFields = (element: Element) => {
    const pairs = (name: string) =>
      (element.child(name)?.elements('nvpair') ?? []).map((pair) => ({
        id: pair.id ?? null,
        name: pair.get('name') ?? null,
        value: pair.get('value') ?? null,
      }));
    return {
      description: element.get('description') ?? '',
      instance_attributes: pairs('instance_attributes'),
      meta_attributes: pairs('meta_attributes'),
    };
  };
  return {
    id: alert.id,
    path: alert.get('path'),
    ...commonFields(alert),
    recipient_list: alert
      .elements('recipient')
      .map((recipient) => ({ id: recipient.id, value: recipient.get('value'), ...commonFields(recipient) })),
  };
}
