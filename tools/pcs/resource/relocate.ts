import { RESOURCES } from '../../../cib/document/elements.js';
import type { Element } from '../../../cib/xml/element.js';
import { withStatus } from '../../../lib/editing/impact.js';
import {
  checkRelocation,
  isAt,
  placingConstraints,
  preferredPlaces,
  TemporaryConstraints,
  withoutStickiness,
} from '../../../lib/editing/operations.js';
import { currentState } from '../../../lib/waiting/waiting.js';
import { type Noun, withoutArguments } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { waitUntilIdle } from '../cli/wait.js';
import { roleIn } from '../validation/schema.js';
import { warnOfFenceDevices } from './find.js';
import { simulation } from './simulation.js';

/** `pcs resource relocate`: moves resources to their preferred nodes, ignoring stickiness. */

/**
 * The CIB with zero stickiness for these resources (default: all).
 * @throws Refused for an unknown id
 */
async function loosenedCib(context: PcsContext, ids: readonly string[]): Promise<Element> {
  const { cib } = await context.workspace();
  const known = new Set([...cib.walk()].flatMap(({ name, id }) => (RESOURCES.has(name) ? [id] : [])));
  for (const id of ids.filter((each) => !known.has(each)))
    context.reports.error(`unable to find a resource/clone/group: ${id}`);
  context.reports.check('');
  const { output: status } = await (await context.cib()).call({ operation: 'query', section: 'status' });
  return withStatus(withoutStickiness(cib, ids), status);
}

async function relocate(ids: readonly string[], context: PcsContext, dry: boolean): Promise<void> {
  const { reports } = context;
  const client = await context.cib();
  const loosened = await loosenedCib(context, ids);
  const { cib, cluster: present } = await currentState(client, context.world.now());
  const found = await preferredPlaces(client, present, loosened, ids);
  if (found.length === 0) return;
  const placing = await checkRelocation(client, cib, found, roleIn(cib, 'Promoted'), context.world.now());
  for (const { id, node, isPromoted } of found) {
    reports.info(`Creating location constraint: ${id} prefers ${node}=INFINITY${isPromoted ? ' role=Promoted' : ''}`);
  }
  if (dry) return;
  const temporary = new TemporaryConstraints(client, { warn: (text) => reports.warning(text.trimEnd()) });
  await temporary.during(async () => {
    await context.writeTemporary({ base: cib, cib: placing.cib }, temporary);
    reports.info('\nWaiting for resources to move...\n');
    await waitUntilIdle(context);
    await clear(context);
    await temporary.settle();
  });
  const cluster = await waitUntilIdle(context);
  for (const { id, node, isPromoted } of found.filter((place) => !isAt(cluster, place))) {
    reports.error(`resource '${id}' is not ${isPromoted ? 'promoted' : 'running'} on node '${node}'`);
  }
  for (const line of placing.lostIn(cluster)) reports.error(line);
  reports.check();
}

async function clear(context: PcsContext): Promise<void> {
  await context.edit((editor) => {
    for (const constraint of placingConstraints(editor.cib)) {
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
        const output = await simulation(context, await loosenedCib(context, []));
        const [plan = ''] = output.split(/^(?:Executing Cluster Transition|Revised Cluster Status):/m);
        return { text: () => [plan.trim().replace(/Transition Summary:$/, '$&\n  * No resource would move')] };
      }),
    },
  },
};
