import { diskDigest } from '../../digest/digest.js';
import { Element } from '../../xml/element.js';
import { failureId, lastId } from './operation.js';

/** The fields of a result that determine its history entries. */
export interface RecordedResult {
  /** Name of the resource in the history. */
  readonly resource: string;
  readonly task: string;
  /** Milliseconds. */
  readonly interval: number;
  readonly failed: boolean;
  /** The action's attributes, which give a notification's type and operation. */
  readonly attributes?: ReadonlyMap<string, string> | undefined;
}

/** Ids of the entries that record a result. The last operation and the last failure have separate entries. */
export function entryIds({ resource, task, interval, failed, attributes }: RecordedResult): string[] {
  if (task === 'notify') {
    const [type, operation] = ['type', 'operation'].map((name) => attributes?.get(`CRM_meta_notify_${name}`) ?? '');
    return [`${resource}_${type}_notify_${operation}_0`];
  }
  const key = `${resource}_${task}_${interval}`;
  // A migration also determines the state on another node, so the next operation must not replace it.
  if (task === 'migrate_to' || task === 'migrate_from') return [key];
  if (failed) return interval === 0 ? [failureId(resource), lastId(resource)] : [failureId(resource)];
  return [interval > 0 ? key : lastId(resource)];
}

const NON_PARAMETERS = new Set(['id', 'crm_feature_set', 'op-digest', 'on_node', 'on_node_uuid', 'pcmk_external_ip']);

/** In a recurring operation whose timeout the agent's advice has raised: the configured one, for its digest. */
export const CONFIGURED_TIMEOUT = 'CRM_meta_configured_timeout';

/** The action attributes that a digest covers: the parameters, and the timeout of a recurring operation. */
export function digestedParameters(attributes: ReadonlyMap<string, string>): Map<string, string> {
  const recurring = (attributes.get('CRM_meta_interval') ?? '0') !== '0';
  const isDigested = (name: string): boolean =>
    name.startsWith('CRM_meta_') ? recurring && name === 'CRM_meta_timeout' : !NON_PARAMETERS.has(name);
  const digested = new Map([...attributes].filter(([name]) => isDigested(name)));
  const configured = recurring ? attributes.get(CONFIGURED_TIMEOUT) : undefined;
  return configured === undefined ? digested : digested.set('CRM_meta_timeout', configured);
}

/** The parameter digest that history entries record. */
export function digestOf(parameters: ReadonlyMap<string, string>): string {
  const flat = [...parameters].sort(([a], [b]) => (a < b ? -1 : 1)).flat();
  return diskDigest(new Element('parameters', flat));
}
