import { LATEST_SCHEMA } from '../schema/versions.js';
import { Element } from '../xml/element.js';

/** Our Pacemaker feature set. */
export const FEATURE_SET = '3.20.5';

/** A CIB with nothing configured, at version 0.EPOCH.0. */
export function emptyCib(schema: string = LATEST_SCHEMA, epoch = 0): Element {
  const sections = ['crm_config', 'nodes', 'resources', 'constraints'].map((name) => new Element(name));
  return new Element(
    'cib',
    {
      crm_feature_set: FEATURE_SET,
      'validate-with': schema,
      admin_epoch: '0',
      epoch: String(epoch),
      num_updates: '0',
    },
    [new Element('configuration', {}, sections), new Element('status')],
  );
}

/**
 * The CIB that a node of a cluster from pcs starts with. Like an empty one, it yields to any other. Its stickiness, with
 * the ids that RHEL gives it, keeps a returning node from restarting healthy services.
 */
export function newClusterCib(): Element {
  const pair = new Element('nvpair', { id: 'build-resource-stickiness', name: 'resource-stickiness', value: '1' });
  const set = new Element('meta_attributes', { id: 'build-resource-defaults' }, [pair]);
  const cib = emptyCib();
  cib.child('configuration')?.append(new Element('rsc_defaults', {}, [set]));
  return cib;
}

export const hasResources = (cib: Element): boolean =>
  (cib.child('configuration')?.child('resources')?.elements().length ?? 0) > 0;

/**
 * Whether a feature set is newer than `than`, which defaults to ours. Parts are compared as numbers, a missing one
 * counting as 0.
 */
export function isNewerFeatureSet(version: string, than = FEATURE_SET): boolean {
  if (version === than) return false;
  const [theirs, ours] = [version, than].map((text) => text.split('.').map((part) => Number.parseInt(part, 10) || 0));
  for (let i = 0; i < Math.max(theirs!.length, ours!.length); i++) {
    const a = theirs![i] ?? 0;
    const b = ours![i] ?? 0;
    if (a !== b) return a > b;
  }
  return false;
}
