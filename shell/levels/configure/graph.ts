import { join } from 'node:path';
import { CibError } from '../../../cib/result/error.js';
import { userDirectory } from '../../../lib/command/crm-conf.js';
import { readIfReadable } from '../../../lib/os/fs/read.js';
import { text } from '../../answer/shape.js';
import { choice, optional, sequence, word } from '../../grammar/argument.js';
import { FILE, oneOf } from '../../grammar/expectation.js';
import { command } from '../../level.js';

const FORMATS = ['png', 'svg', 'pdf', 'ps', 'gif', 'jpg', 'dot'];

export const GRAPH = command({
  name: 'graph',
  previews: false,
  summary: 'Draw the configuration',
  help:
    'Writes the graph to a file in dot(1) format, or as an image (using graphviz) if a format is given; - is ' +
    'standard output. Without a file, opens a window. `exportsettings` writes the colours and styles to a file for ' +
    'editing.',
  examples: ['graph dot cluster.dot', 'graph dot cluster.svg svg', 'graph exportsettings'],
  grammar: sequence({
    what: optional(choice('dot', 'exportsettings')),
    file: optional(word(FILE)),
    format: optional(word(oneOf('<format>', FORMATS))),
  }),
  skill: 'administrator',
  output: text('The graph in dot(1) format'),
  async run({ what, file, format }, session) {
    const [{ configurationGraph, STYLES }, { deliverGraph, writeText }] = await Promise.all([
      import('../../graph/dot.js'),
      import('../../graph/deliver.js'),
    ]);
    const settings = join(userDirectory(session.env), 'graph.json');
    if (what === 'exportsettings') {
      writeText(settings, `${JSON.stringify(STYLES, null, 2)}\n`);
      return { messages: [{ level: 'info', text: `settings written to ${settings}` }] };
    }
    const graph = configurationGraph(await session.workspace(), { ...STYLES, ...readSettings(settings) });
    if (file === '-') return { value: graph };
    await deliverGraph(session, graph, { file, format });
    return undefined;
  },
});

function readSettings(file: string): Record<string, Record<string, string>> {
  try {
    return JSON.parse(readIfReadable(file) ?? '{}');
  } catch (error) {
    throw new CibError('EINVAL', `${file}: ${(error as Error).message}`);
  }
}
