import { Element } from '../../../cib/xml/element.js';
import { withSignalCleanup } from '../../../lib/os/before-signal.js';
import { type Noun, withoutArguments } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { waitUntilIdle } from '../cli/wait.js';
import { freeId } from '../editing/nvset.js';
import { roleIn } from '../validation/schema.js';
import { warnOfFenceDevices } from './find.js';
import { simulation } from './simulation.js';

/** `pcs resource relocate`: moves resources to their preferred nodes, ignoring stickiness. */

const PREFIX = 'pcs-relocate-';

async function relocate(ids: readonly string[], context: PcsContext, dry: boolean): Promise<void> {
  const { reports } = context;
  const { destinations, isAt } = await import('./relocation.js');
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
        const { withoutStickiness } = await import('./relocation.js');
        const output = await simulation(context, await withoutStickiness(context, []));
        const [plan = ''] = output.split(/^(?:Executing Cluster Transition|Revised Cluster Status):/m);
        return { text: () => [plan.trim().replace(/Transition Summary:$/, '$&\n  * No resource would move')] };
      }),
    },
  },
};
