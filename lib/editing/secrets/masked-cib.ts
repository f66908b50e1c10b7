/** Masks the secrets in a CIB so that the scheduler decides as it did before. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import { comparedTask, digestTask } from '../../../cib/cluster/history/kept-digests.js';
import { intervalOf } from '../../../cib/cluster/history/operation.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import { calculateDigests, type DigestQuery } from '../../../cib/cluster/operations/digest.js';
import { unpack } from '../../../cib/cluster/unpack.js';
import {
  type Field,
  fieldsOf,
  HIDDEN,
  hasMaskedPart,
  maskedValue,
  SECRET,
  secretFields,
  secretsOf,
  withMaskedParts,
} from '../../../cib/options/secrets.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import type { Element } from '../../../cib/xml/element.js';
import { UNFENCING_TASK } from '../../scheduler/actions/fence.js';
import { ownerOf } from '../workspace/hidden.js';

/** Values with embedded passwords, which older snapshots masked entirely. */
const FORMERLY_MASKED = /passw\w*\s*=|:\/\/[^\s/:@]*:[^\s/@]+@/i;

/** @param names of the parameters whose whole value is a secret */
export async function maskedCib(
  original: Element,
  names: RegExp,
  now: number,
): Promise<{ cib: Element; count: number }> {
  const cib = original.clone();
  const secrets: string[] = [];
  for (const { name, value, set } of secretFields(cib, names)) {
    if (value === '' || value === SECRET) continue;
    secrets.push(...secretsOf(name, value, names).map(({ text }) => text));
    set(maskedValue(name, value, names));
  }
  if (secrets.length === 0) return { cib, count: 0 };
  const unpacked = async (root: Element): Promise<Cluster> => unpack((await upgradeConfigured(root)).root, { now });
  const clusters = [await unpacked(original), await unpacked(cib)];
  for (const state of cib.child('status')?.elements('node_state') ?? []) {
    for (const element of state.walk()) {
      const reason = element.get('exit-reason');
      if (reason && secrets.some((secret) => reason.includes(secret))) element.set('exit-reason', HIDDEN);
    }
    replaceDigests(state, clusters);
  }
  return { cib, count: secrets.length };
}

/**
 * Recalculates digests from the masked parameters. The original digests would look like a parameter change,
 * and would allow password guessing. Outdated digests remain outdated.
 * @param clusters before and after the masking
 */
function replaceDigests(state: Element, clusters: readonly Cluster[]): void {
  const sides = clusters.map((cluster) => ({
    node: cluster.nodes.find(({ id }) => id === state.id),
    primitives: new Map(primitivesOf(cluster).map((each) => [each.xml.id, each])),
  }));
  const replaced = (
    recorded: string,
    resource: string,
    query: DigestQuery,
    kind: 'all' | 'restart' | 'secure',
  ): string => {
    const [real, masked] = sides.map(({ node, primitives }) => {
      const primitive = primitives.get(withoutInstance(resource));
      return primitive && node && calculateDigests(primitive, node, { ...query, secure: true })[kind];
    });
    return real === masked ? recorded : (recorded === real && masked) || HIDDEN;
  };
  for (const element of state.walk()) {
    if (element.name === 'lrm_rsc_op') {
      const [real] = sides;
      const primitive = real?.primitives.get(withoutInstance(element.parent?.id ?? ''));
      const task = primitive && real?.node ? comparedTask(primitive, real.node, element) : digestTask(element);
      const query = { task, intervalMs: intervalOf(element), operation: element };
      for (const kind of ['all', 'restart', 'secure'] as const) {
        const name = kind === 'all' ? 'op-digest' : `op-${kind}-digest`;
        const recorded = element.get(name);
        if (recorded !== undefined) element.set(name, replaced(recorded, element.parent?.id ?? '', query, kind));
      }
    }
    const kind = (['all', 'secure'] as const).find((each) => element.get('name') === `#digests-${each}`);
    if (!kind) continue;
    const entry = (_: string, device: string, agent: string, recorded: string): string =>
      `${device}:${agent}:${replaced(recorded, device, { task: UNFENCING_TASK, intervalMs: 0 }, kind)}`;
    element.set('value', (element.get('value') ?? '').replace(/([^,]+):([^:,]*):(\w+)/g, entry));
  }
}

/**
 * Apply a snapshot's masks to objects from a file, so that their real passwords do not count as changes.
 * @returns the objects whose values it has masked
 */
export function keepMasks(snapshot: Element, objects: readonly Element[]): string[] {
  const owners = new Set<string>();
  const keysOf = (predicate: (name: string, value: string) => boolean) =>
    new Set(fieldsOf(snapshot, predicate).map(keyOf));
  const whole = keysOf((_, value) => value === HIDDEN);
  const partial = keysOf(hasMaskedPart);
  for (const field of objects.flatMap((object) => fieldsOf(object, (_, value) => value !== ''))) {
    const { name, value, set } = field;
    const key = keyOf(field);
    if (whole.has(key) && (name !== '' || FORMERLY_MASKED.test(value))) set(HIDDEN);
    else if (partial.has(key)) set(withMaskedParts(name, value));
    if (field.element.get(field.attribute) !== value && field.attribute !== 'comment') owners.add(ownerName(field));
  }
  return [...owners];
}

/** A key that matches a field between a CIB and a file, even if the file omits the IDs of nested elements. */
const keyOf = (field: Field): string => `${ownerName(field)} ${field.element.name} ${field.attribute} ${field.name}`;

function ownerName({ element }: Field): string {
  const owner = ownerOf(element);
  return owner.get('uname') ?? owner.id ?? owner.name;
}
