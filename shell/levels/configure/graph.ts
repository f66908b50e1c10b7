import { join } from 'node:path';
import { CibError } from '../../../cib/result/error.js';
import { resourcesIn } from '../../../cib/view/view.js';
import { userDirectory } from '../../../lib/command/crm-conf.js';
import { readIfReadable } from '../../../lib/os/fs/read.js';
import { text } from '../../../lib/shape/shape.js';
import { choice, type Grammar, optional, sequence, word } from '../../grammar/argument.js';
import { FILE, oneOf } from '../../grammar/expectation.js';
import type { ServiceGraph } from '../../graph/services.js';
import { command } from '../../level.js';
import type { Session } from '../../session.js';
import { selection } from '../resource-selection.js';
import { resourceNotFound, selectResources } from '../selector.js';

const FORMATS = ['png', 'svg', 'pdf', 'ps', 'gif', 'jpg', 'dot'];

const KEYWORDS = ['dot', 'exportsettings'];

const isKeyword = (text: string): boolean => KEYWORDS.includes(text.toLowerCase());
const RESOURCES = selection({ isOptional: true, until: isKeyword });

/** A resource that is named like a keyword cannot come first. */
const SELECTION: Grammar<string[]> = {
  usage: RESOURCES.usage,
  read: (reader, session) => (isKeyword(reader.next ?? '') ? [] : RESOURCES.read(reader, session)),
};

export const GRAPH = command({
  name: 'graph',
  summary: 'Draw the configuration and its dependencies',
  help:
    'Without a file, opens a viewer. Without a viewer or a display, prints a tree, in which each service stands ' +
    'below those that it depends on. With resources, tags or patterns, draws only their services and all that those depend on.\n\n' +
    'Writes the graph to a file in dot(1) format, or as an image if a format is given; - is standard output. ' +
    'Images need Graphviz, except for svg, which then shows the services of the tree. `exportsettings` writes ' +
    "Graphviz's colours and styles to a file for editing.",
  examples: ['graph', 'graph vip', 'graph dot cluster.dot', 'graph dot cluster.svg svg', 'graph exportsettings'],
  effect: 'local',
  grammar: sequence({
    words: SELECTION,
    what: optional(choice(...KEYWORDS)),
    file: optional(word(FILE)),
    format: optional(word(oneOf('<format>', FORMATS))),
  }),
  skill: 'administrator',
  output: text('The graph in dot(1) format, or the tree'),
  async run({ words, what, file, format }, session) {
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
    const { env } = session;
    const preferences = await session.preferences();
    if (file === undefined) {
      const viewer = findViewer(env, preferences.get('core.dotty'));
      if (viewer && !hasDisplay(env)) session.say('info', `no display available for ${viewer}; printing a tree`);
      if (!viewer || !hasDisplay(env))
        return { value: (await import('../../graph/tree.js')).dependencyTree(await stagedServices(session, words)) };
    } else if (file !== '-' && format === 'svg' && !findDot(env, preferences.get('core.dot'))) {
      writeText(file, (await import('../../graph/svg.js')).servicesSvg(await stagedServices(session, words)));
      return undefined;
    }
    const shown = words.length > 0 ? (await stagedServices(session, words)).services.map(({ id }) => id) : undefined;
    const graph = configurationGraph(await session.workspace(), { ...STYLES, ...readSettings(settings) }, shown);
    if (file === '-') return { value: graph };
    await deliverGraph(session, graph, { file, format });
    return undefined;
  },
});

/** The selected services with their dependencies, or all. */
async function stagedServices(session: Session, words: readonly string[]): Promise<ServiceGraph> {
  const { serviceGraph, withDependencies } = await import('../../graph/services.js');
  const workspace = await session.workspace();
  const serviceOf = new Map(resourcesIn(workspace.cib).map(({ id, top }) => [id, top.id]));
  const services = selectResources(workspace, words, 'named').map((id) => {
    const service = serviceOf.get(id);
    if (service === undefined) throw resourceNotFound(id);
    return service;
  });
  const graph = await serviceGraph(workspace.cib, session.now().getTime());
  return words.length > 0 ? withDependencies(graph, services) : graph;
}

function readSettings(file: string): Record<string, Record<string, string>> {
  try {
    return JSON.parse(readIfReadable(file) ?? '{}');
  } catch (error) {
    throw new CibError('EINVAL', `${file}: ${(error as Error).message}`);
  }
}
