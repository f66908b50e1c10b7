import { Element } from '../../../cib/xml/element.js';
import type { Effect } from '../../configuration/impact/impact.js';
import type { Workspace } from '../../configuration/workspace/workspace.js';
import type { Noun } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { settle } from '../cli/wait.js';
import { RESOURCES } from '../editing/elements.js';
import { freeId } from '../editing/nvset.js';
import { findResources, refuseFencing } from './find.js';
import { setMeta } from './primitive.js';

/** Resources go where they would be if it did not matter where they are. */

const PREFIX = 'pcs-relocate-';

/** What would move if nothing stuck to where it is. */
async function moves(context: PcsContext, ids: readonly string[]): Promise<readonly Effect[]> {
  const workspace = await context.workspace();
  workspace.edit((editor) => {
    const all = [...editor.section('resources').walk()].filter(({ name }) => RESOURCES.includes(name));
    const unknown = ids.filter((id) => !all.some((resource) => resource.id === id));
    for (const id of unknown) context.reports.error(`unable to find a resource/clone/group: ${id}`);
    context.reports.check('');
    const chosen = ids.length === 0 ? all : findResources(editor.cib, ids).flatMap((each) => [...each.walk()]);
    for (const resource of chosen) {
      if (RESOURCES.includes(resource.name)) setMeta(editor, resource, new Map([['resource-stickiness', '0']]));
    }
    return [];
  });
  const { impactOfEdits } = await import('../../configuration/impact/edits.js');
  const { effects } = await impactOfEdits(workspace, await context.cib(), context.world.now().getTime());
  return effects.filter(({ what, to }) => to !== undefined && /^(?:Move|Migrate|Start|Promote)$/.test(what));
}

async function relocate(ids: readonly string[], context: PcsContext, dry: boolean): Promise<void> {
  const { reports } = context;
  const found = await moves(context, ids);
  if (found.length === 0) return;
  for (const { subject, to, what } of found) {
    const role = what === 'Promote' ? ' role=Promoted' : '';
    reports.info(`Creating location constraint: ${subject.split(':')[0]} prefers ${to}=INFINITY${role}`);
  }
  if (dry) return;
  const workspace = await context.workspace();
  workspace.edit((editor) => {
    for (const { subject, to = '' } of found) {
      const rsc = subject.split(':')[0] ?? '';
      const id = freeId(editor, `${PREFIX}${rsc}`);
      editor.section('constraints').append(new Element('rsc_location', { id, rsc, score: 'INFINITY', node: to }));
    }
    return [];
  });
  await context.commit(workspace);
  reports.info('\nWaiting for resources to move...\n');
  let problem: Refused | undefined;
  try {
    await settle(context);
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    problem = error;
  }
  await clear(context);
  if (problem) throw problem;
}

async function clear(context: PcsContext): Promise<void> {
  const workspace: Workspace = await context.workspace();
  workspace.edit((editor) => {
    for (const constraint of editor.section('constraints').elements('rsc_location')) {
      if (!constraint.id?.startsWith(PREFIX)) continue;
      context.reports.info(`Removing constraint ${constraint.id}`);
      constraint.remove();
    }
    return [];
  });
  await context.commit(workspace);
}

export const RELOCATE: Noun = {
  commands: {
    clear: {
      help: 'Remove the constraints left by an interrupted relocation.',
      options: ['f'],
      async run(words, context) {
        if (words.length > 0) throw new CommandLineError();
        await clear(context);
      },
    },
    'dry-run': {
      syntax: '[<resource id>...]',
      help: 'Show the planned relocations without performing them.',
      options: ['f'],
      async run(ids, context) {
        refuseFencing((await context.workspace()).cib, ids);
        await relocate(ids, context, true);
      },
    },
    run: {
      syntax: '[<resource id>...]',
      help: 'Move resources to their preferred nodes, ignoring stickiness.',
      async run(ids, context) {
        refuseFencing((await context.workspace()).cib, ids);
        await relocate(ids, context, false);
      },
    },
    show: {
      help: 'Show the placement that would result without stickiness.',
      async run(words, context) {
        if (words.length > 0) throw new CommandLineError();
        const found = await moves(context, []);
        return {
          text: () => [
            'Transition Summary:',
            ...found.map(
              ({ what, subject, from, to }) => `  * ${what} ${subject} ( ${from ? `${from} -> ` : ''}${to} )`,
            ),
          ],
        };
      },
    },
  },
};
