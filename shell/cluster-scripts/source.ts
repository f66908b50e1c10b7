import { CibError } from '../../cib/result/error.js';
import { isYes } from '../../lib/command/boolean.js';
import { isRecord } from './model.js';

/** The supported version of the script format. */
export const FORMAT = 2.2;

/** A parsed script, not yet validated. */
export type Source = Readonly<Record<string, unknown>>;

/** @throws CibError `EINVAL` */
export async function readYaml(text: string): Promise<Source> {
  const { parse } = await import('yaml');
  let read: unknown;
  try {
    // crmsh uses YAML 1.1, in which yes and no are booleans.
    read = parse(text, { version: '1.1', logLevel: 'error' });
  } catch (error) {
    throw new CibError('EINVAL', `Failed to parse script main: ${(error as Error).message.split('\n')[0]}`);
  }
  const document: unknown = Array.isArray(read) ? read[0] : read;
  if (!isRecord(document)) throw new CibError('EINVAL', 'Failed to parse script main: expected a YAML mapping');
  return document['version'] === FORMAT || String(document['version']) === String(FORMAT)
    ? document
    : upgraded(document);
}

/** Scripts of the first format had a name and a description, and called their actions steps. */
function upgraded(old: Source): Source {
  const { version } = old;
  if (typeof version === 'number' && version > FORMAT) {
    throw new CibError('EINVAL', `Unknown version (expected < ${FORMAT}, got ${version})`);
  }
  const { name, description, parameters, steps, ...rest } = old;
  return {
    category: 'Legacy',
    ...rest,
    version: FORMAT,
    ...(name === undefined ? {} : { shortdesc: name }),
    ...(description === undefined ? {} : { longdesc: description }),
    actions: records(steps).map((action) => renamed(action, { name: 'shortdesc' })),
    steps: [{ parameters: records(parameters).map(upgradedParameter) }],
  };
}

function upgradedParameter(old: Source): Source {
  const parameter = renamed(old, { description: 'shortdesc', default: 'value' });
  return { required: !('value' in parameter), ...parameter };
}

const renamed = (record: Source, names: Readonly<Record<string, string>>): Source =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [names[key] ?? key, value]));

/** The records in an array; empty for any other value. */
export const records = (value: unknown): Source[] => (Array.isArray(value) ? value.filter(isRecord) : []);

/** Interprets a YAML value as a boolean. */
export const isYesValue = (value: unknown): boolean =>
  typeof value === 'string' ? isYes(value) : !(value === 0 || value === false || value == null);

export const textIn = (record: Source, key: string): string => (record[key] == null ? '' : String(record[key]));
