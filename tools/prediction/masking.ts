/** Masks the secrets in a CIB so that the scheduler decides as it did before. */
import { withoutInstance } from '../../cib/cluster/find.js';
import { intervalOf } from '../../cib/cluster/history/operation.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { calculateDigests, type DigestQuery } from '../../cib/cluster/operations/digest.js';
import { unpack } from '../../cib/cluster/unpack.js';
import { HIDDEN } from '../../cib/options/secrets.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import type { Element } from '../../cib/xml/element.js';
import { SECRET } from '../../daemon/agents/secrets.js';
import { UNFENCING_TASK } from '../../daemon/scheduler/actions/fence.js';

/** Wider than what `show` masks, because the file leaves the cluster. */
const SECRET_NAME = /passw|passphrase|secret|token$|(?:^|[_-])(?:pass|pwd)$|(?:api|access)[_-]?key$|^community$/i;
/** A connection string or a URL with a password. */
const SECRET_VALUE = /passw\w*\s*=|:\/\/[^\s/:@]*:[^\s/@]+@/i;
/** The names of these node attributes contain the ID of a resource. */
const ABOUT_RESOURCE = /^(?:master|fail-count|last-failure)-/;

/** @param configured the names that the user's preferences declare secret */
export async function maskedCib(
  original: Element,
  configured: RegExp,
  now: number,
): Promise<{ cib: Element; count: number }> {
  const cib = original.clone();
  const secrets: string[] = [];
  for (const element of cib.walk()) {
    const [name = '', value] = [element.get('name'), element.get('value')];
    if (!value || value === SECRET || ABOUT_RESOURCE.test(name)) continue;
    if (!SECRET_NAME.test(name) && !configured.test(name) && !SECRET_VALUE.test(value)) continue;
    secrets.push(value);
    element.set('value', HIDDEN);
  }
  const unpacked = async (root: Element): Promise<Cluster> => unpack((await upgradeConfigured(root)).root, { now });
  const clusters = [await unpacked(original), await unpacked(cib)];
  for (const state of cib.child('status')?.elements('node_state') ?? []) {
    for (const element of state.walk()) {
      const reason = element.get('exit-reason');
      if (reason && secrets.some((secret) => reason.includes(secret))) element.set('exit-reason', HIDDEN);
    }
    if (secrets.length > 0) replaceDigests(state, clusters);
  }
  return { cib, count: secrets.length };
}

/**
 * A digest of the real parameters would read as a change, and would allow guessing a password. One that was out of date
 * stays so.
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
      const query = { task: element.get('operation') ?? '', intervalMs: intervalOf(element), operation: element };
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

/** Gives objects from a file the masks that a snapshot has, so that their real passwords are no change. */
export function keepMasks(snapshot: Element, objects: readonly Element[]): void {
  const keyOf = (element: Element): string => {
    let owner = element.parent;
    while (owner?.parent && !['primitive', 'template', 'alert', 'node', 'cluster_property_set'].includes(owner.name))
      owner = owner.parent;
    return `${owner?.get('uname') ?? owner?.id} ${element.get('name') ?? element.name}`;
  };
  const hidden = [...snapshot.walk()].filter((element) => element.get('value') === HIDDEN);
  const masked = new Set(hidden.map(keyOf));
  for (const element of objects.flatMap((object) => [...object.walk()])) {
    const value = element.get('value');
    if (value && masked.has(keyOf(element)) && (element.has('name') || SECRET_VALUE.test(value)))
      element.set('value', HIDDEN);
  }
}
