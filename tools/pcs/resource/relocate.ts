import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { bundleOf, cloneOf, primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { RESOURCES } from '../../../cib/document/elements.js';
import { Element } from '../../../cib/xml/element.js';
import { foresee } from '../../../lib/editing/holds.js';
import { withStatus } from '../../../lib/editing/impact.js';
import { withSignalCleanup } from '../../../lib/os/before-signal.js';
import { nodesByRole } from '../../../lib/services/presence.js';
import { currentState } from '../../../lib/waiting/waiting.js';
import { type Noun, withoutArguments } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { waitUntilIdle } from '../cli/wait.js';
import { freeId } from '../editing/nvset.js';
import { roleIn } from '../validation/schema.js';
import { findResources, warnOfFenceDevices } from './find.js';
import { setMeta } from './primitive.js';
import { simulation } from './simulation.js';

/** `pcs resource relocate`: moves resources to their preferred nodes, ignoring stickiness. */

const PREFIX = 'pcs-relocate-';

interface Destination {
  /** A primitive, or the clone or bundle that it is in. */
  readonly id: string;
  readonly node: string;
  readonly isPromoted: boolean;
}

/**
 * The CIB with zero stickiness for these resources (default: all).
 * @throws Refused for an unknown id
 */
async function withoutStickiness(context: PcsContext, ids: readonly string[]): Promise<Element> {
  const workspace = await context.workspace();
  workspace.edit((editor) => {
    const all = [...editor.section('resources').walk()].filter(({ name }) => RESOURCES.has(name));
    const unknown = ids.filter((id) => !all.some((resource) => resource.id === id));
    for (const id of unknown) context.reports.error(`unable to find a resource/clone/group: ${id}`);
    context.reports.check('');
    const chosen = ids.length === 0 ? all : findResources(editor.cib, ids).flatMap((each) => [...each.walk()]);
    for (const resource of chosen) {
      if (RESOURCES.has(resource.name)) setMeta(editor, resource, new Map([['resource-stickiness', '0']]));
    }
    return [];
  });
  return withStatus(
    workspace.cib,
    (await (await context.cib()).call({ operation: 'query', section: 'status' })).output,
  );
}

/** The destinations of the given resources (default: all) that would move without stickiness. */
async function destinations(context: PcsContext, ids: readonly string[]): Promise<Destination[]> {
  const client = await context.cib();
  const now = context.world.now();
  const { cluster: wanted } = await foresee(client, await withoutStickiness(context, ids), now.getTime());
  const { cluster } = await currentState(client, now);
  const isChosen = (resource: Resource | undefined): boolean =>
    resource !== undefined && (ids.length === 0 || ids.includes(resource.xml.id ?? '') || isChosen(resource.parent));
  const primitives = primitivesOf(wanted).filter(isChosen);
  const subjects = new Set(primitives.map((each) => (bundleOf(each) ?? cloneOf(each) ?? each).id));
  return [...subjects].flatMap((id) => placesOf(wanted, id)).filter((place) => !isAt(cluster, place));
}

function placesOf(cluster: Cluster, id: string): Destination[] {
  const { promoted, started, unpromoted } = nodesByRole(cluster, id);
  // A constraint places a bundle by its hosts, not by the guest nodes inside its containers.
  const hostOf = (name: string): string => {
    const container = cluster.nodes.find((node) => node.name === name)?.remote?.container;
    return (container && bundleOf(container) && container.activeNodes[0]?.name) || name;
  };
  const primaries = new Set(promoted.map(hostOf));
  const nodes = new Set([...promoted, ...started, ...unpromoted].map(hostOf));
  return [...nodes].map((node) => ({ id, node, isPromoted: primaries.has(node) }));
}

const isAt = (cluster: Cluster, { id, node, isPromoted }: Destination): boolean =>
  placesOf(cluster, id).some((place) => place.node === node && (place.isPromoted || !isPromoted));

async function relocate(ids: readonly string[], context: PcsContext, dry: boolean): Promise<void> {
  const { reports } = context;
  const found = await destinations(context, ids);
  for (const { id, node, isPromoted } of found) {
    reports.info(`Creating location constraint: ${id} prefers ${node}=INFINITY${isPromoted ? ' role=Promoted' : ''}`);
  }
  if (dry || found.length === 0) return;
  await context.edit((editor) => {
    for (const { id: rsc, node, isPromoted } of found) {
      const location = new Element('rsc_location', {
        id: freeId(editor, `${PREFIX}${rsc}`),
        rsc,
        score: 'INFINITY',
        node,
      });
      if (isPromoted) location.set('role', roleIn(editor.cib, 'Promoted'));
      editor.section('constraints').append(location);
    }
  });
  reports.info('\nWaiting for resources to move...\n');
  await withSignalCleanup(
    () => waitUntilIdle(context),
    () => clear(context),
  ).finally(() => clear(context));
  const cluster = await waitUntilIdle(context);
  for (const { id, node, isPromoted } of found.filter((place) => !isAt(cluster, place))) {
    reports.error(`resource '${id}' is not ${isPromoted ? 'promoted' : 'running'} on node '${node}'`);
  }
  reports.check();
}

async function clear(context: PcsContext): Promise<void> {
  await context.edit((editor) => {
    for (const constraint of editor.section('constraints').elements('rsc_location')) {
      if (!constraint.id?.startsWith(PREFIX)) continue;
      context.reports.info(`Removing constraint ${constraint.id}`);
      constraint.remove();
    }
  });
}

export const RELOCATE: Noun = {
  commands: {
    clear: {
      help: 'Remove the constraints left by an interrupted relocation.',
      options: ['f'],
      run: withoutArguments(async (context) => {
        await clear(context);
      }),
    },
    'dry-run': {
      syntax: '[<resource id>...]',
      help: 'Show the planned relocations without performing them.',
      options: ['f'],
      async run(ids, context) {
        warnOfFenceDevices(context, (await context.workspace()).cib, ids);
        await relocate(ids, context, true);
      },
    },
    run: {
      syntax: '[<resource id>...]',
      help: 'Move resources to their preferred nodes, ignoring stickiness.',
      async run(ids, context) {
        warnOfFenceDevices(context, (await context.workspace()).cib, ids);
        await relocate(ids, context, false);
      },
    },
    show: {
      help: 'Show the placement that would result without stickiness.',
      run: withoutArguments(async (context) => {
        const output = await simulation(context, await withoutStickiness(context, []));
        const [plan = ''] = output.split(/^(?:Executing Cluster Transition|Revised Cluster Status):/m);
        return { text: () => [plan.trim().replace(/Transition Summary:$/, '$&\n  * No resource would move')] };
      }),
    },
  },
};
