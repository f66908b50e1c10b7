import { join } from 'node:path';
import { CibError } from '../../../cib/result/error.js';
import { userDirectory } from '../../../lib/command/crm-conf.js';
import { readIfReadable } from '../../../lib/os/fs/read.js';
import { text } from '../../answer/shape.js';
import { choice, optional, sequence, word } from '../../grammar/argument.js';
import { FILE, oneOf } from '../../grammar/expectation.js';
import type { ServiceGraph } from '../../graph/services.js';
import { command } from '../../level.js';
import type { Session } from '../../session.js';

const FORMATS = ['png', 'svg', 'pdf', 'ps', 'gif', 'jpg', 'dot'];

export const GRAPH = command({
  name: 'graph',
  summary: 'Draw the configuration and its dependencies',
  help:
    'Without a file, opens a viewer. Without a viewer or a display, prints a tree, in which each service stands ' +
    'below those that it depends on.\n\n' +
    'Writes the graph to a file in dot(1) format, or as an image if a format is given; - is standard output. ' +
    'Images need Graphviz, except for svg, which then shows the services of the tree. `exportsettings` writes ' +
    "Graphviz's colours and styles to a file for editing.",
  examples: ['graph', 'graph dot cluster.dot', 'graph dot cluster.svg svg', 'graph exportsettings'],
  effect: 'local',
  grammar: sequence({
    what: optional(choice('dot', 'exportsettings')),
    file: optional(word(FILE)),
    format: optional(word(oneOf('<format>', FORMATS))),
  }),
  skill: 'administrator',
  output: text('The graph in dot(1) format, or the tree'),
  async run({ what, file, format }, session) {
    const [{ configurationGraph, STYLES }, { deliverGraph, writeText }, { findDot, findViewer, hasDisplay }] =
      await Promise.all([
        import('../../graph/dot.js'),
        import('../../graph/deliver.js'),
        import('../../graph/program.js'),
      ]);
    const settings = join(userDirectory(session.env), 'graph.json');
    if (what === 'exportsettings') {
      writeText(settings, `${JSON.stringify(STYLES, null, 2)}\n`);
      return { messages: [{ level: 'info', text: `settings written to ${settings}` }] };
    }
    const [{ env }, preferences] = [session, await session.preferences()];
    if (file === undefined) {
      const viewer = findViewer(env, preferences.get('core.dotty'));
      if (viewer && !hasDisplay(env)) session.say('info', `no display available for ${viewer}; printing a tree`);
      if (!viewer || !hasDisplay(env))
        return { value: (await import('../../graph/tree.js')).dependencyTree(await stagedServices(session)) };
    } else if (file !== '-' && format === 'svg' && !findDot(env, preferences.get('core.dot'))) {
      writeText(file, (await import('../../graph/svg.js')).servicesSvg(await stagedServices(session)));
      return undefined;
    }
    const graph = configurationGraph(await session.workspace(), { ...STYLES, ...readSettings(settings) });
    if (file === '-') return { value: graph };
    await deliverGraph(session, graph, { file, format });
    return undefined;
  },
});

async function stagedServices(session: Session): Promise<ServiceGraph> {
  const { serviceGraph } = await import('../../graph/services.js');
  return serviceGraph((await session.workspace()).cib, session.now().getTime());
}

function readSettings(file: string): Record<string, Record<string, string>> {
  try {
    return JSON.parse(readIfReadable(file) ?? '{}');
  } catch (error) {
    throw new CibError('EINVAL', `${file}: ${(error as Error).message}`);
  }
}
