import { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import { pathsOf, type Section, setAt, valuesAt, writeDocument } from '../../../lib/corosync/document.js';
import { isBounded, linesWithin } from '../../../lib/history/range.js';
import { configurationFile, configurationText, readConfiguration } from '../../../lib/hosts/corosync/file.js';
import { addNode, removeNode } from '../../../lib/hosts/corosync/nodes.js';
import { checkChange, rejectionOf } from '../../../lib/hosts/corosync/validate.js';
import { LINES, list, text } from '../../../lib/shape/shape.js';
import { ELEMENTS, Elements } from '../../answer/elements.js';
import { nothing, optional, sequence, word } from '../../grammar/argument.js';
import { type Expectation, free, verbatim } from '../../grammar/expectation.js';
import { withRange } from '../../grammar/time-range.js';
import { type CommandResult, command } from '../../level.js';
import { remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { node } from '../arguments.js';
import { level } from '../define.js';
import { DIFF, PULL, PUSH, RELOAD } from './nodes.js';
import { saveLocalFile } from './operation.js';
import { STATUS } from './status.js';

const PATH: Expectation = {
  title: '<path>',
  complete: ({ session }) => {
    try {
      return pathsOf(readConfiguration(session.env)).map((text) => ({ text }));
    } catch {
      return [];
    }
  },
};

/** Changes the local file. An invalid result is only a warning, because a change may take several steps. */
async function changeConfiguration(session: Session, change: (root: Section) => unknown): Promise<void> {
  const root = readConfiguration(session.env);
  const before = configurationText(session.env);
  await change(root);
  const after = writeDocument(root);
  const rejection = await rejectionOf(session, await session.runner(), undefined, after);
  await saveLocalFile(session, after, before);
  if (!rejection) return;
  const advice = 'complete or revert the change before you push it or restart Corosync';
  session.say('warning', [`${rejection.message}: ${advice}`, ...rejection.details].join('\n'));
}

/** Reminds the user that only the local file has changed. */
const pushReminder = ({ env }: Session): CommandResult<never> =>
  remarks(`${configurationFile(env)} has changed: run \`corosync push\`, then \`corosync reload\``);

const GET = command({
  name: 'get',
  summary: 'Show a value of the configuration',
  help: 'The path consists of sections and a key, as in totem.transport. All matching values are shown.',
  examples: ['get totem.cluster_name', 'get nodelist.node.ring0_addr'],
  effect: 'inspects',
  printsData: true,
  grammar: word(PATH),
  skill: 'administrator',
  run: (path, session) => ({ value: valuesAt(readConfiguration(session.env), path) }),
  output: list('value', text()),
});

const SET = command({
  name: 'set',
  summary: 'Change a value of the configuration',
  help: 'The index, starting at 0, selects among sections with the same name. The next unused index creates a section. If Corosync rejects the result, it is saved with a warning; `push` and `reload` refuse it.',
  examples: ['set totem.token 5000', 'set nodelist.node.name gamma 2'],
  effect: 'acts',
  grammar: sequence({ path: word(PATH), value: word(verbatim('<value>')), index: optional(word(free('<index>'))) }),
  skill: 'administrator',
  async run({ path, value, index = '0' }, session) {
    if (!/^\d+$/.test(index)) throw new CibError('EINVAL', `invalid index '${index}'`);
    await changeConfiguration(session, (root) => setAt(root, path, value, Number(index)));
    return pushReminder(session);
  },
});

/** Sections as elements, keys as attributes. */
function sectionElement({ name, entries }: Section): Element {
  const element = new Element(name);
  for (const entry of entries) {
    if (entry.kind === 'pair') element.set(entry.key, entry.value);
    else if (entry.kind === 'section') element.append(sectionElement(entry));
  }
  return element;
}

const SHOW = command({
  name: 'show',
  summary: 'Show the configuration',
  effect: 'inspects',
  printsData: true,
  grammar: nothing,
  run(_, session): CommandResult<string | Elements> {
    if (session.answer) return { value: new Elements(sectionElement(readConfiguration(session.env)).elements()) };
    const value = configurationText(session.env);
    try {
      readConfiguration(session.env);
    } catch (error) {
      // The text is needed to find the mistake.
      session.console.out(value);
      throw error;
    }
    return { value };
  },
  output: ELEMENTS,
});

const EDIT = command({
  name: 'edit',
  summary: 'Change the configuration in an editor',
  help: 'A file that Corosync would not load is rejected, and can be edited again.',
  effect: 'acts',
  grammar: nothing,
  skill: 'administrator',
  async run(_, session) {
    const { editText } = await import('../../terminal/edit.js');
    const { parseDocument } = await import('../../../lib/corosync/document.js');
    const before = configurationText(session.env);
    const after = await editText(session, before, 'corosync.conf', async (text) => {
      parseDocument(text);
      if (text !== before) await checkChange(session, await session.runner(), undefined, text);
    });
    if (after === undefined) return { failed: true };
    if (after === before) return undefined;
    await saveLocalFile(session, writeDocument(parseDocument(after)), before);
    return pushReminder(session);
  },
});

const LOG = command({
  name: 'log',
  summary: 'Show the log file of Corosync',
  effect: 'inspects',
  grammar: withRange(nothing, {}),
  async run({ range }, session) {
    const [file] = valuesAt(readConfiguration(session.env), 'logging.logfile');
    if (file === undefined) throw new CibError('ENXIO', 'No corosync log file configured');
    const [{ readFileSync }, { fromSystemError }] = await Promise.all([
      import('node:fs'),
      import('../../../cib/result/error.js'),
    ]);
    try {
      const text = readFileSync(file, 'utf8');
      const lines = linesWithin(text.replace(/\n$/, '').split('\n'), range, session.now());
      return { value: session.answer || isBounded(range) ? lines : text };
    } catch (error) {
      throw fromSystemError(error, `${file}: ${(error as Error).message}`);
    }
  },
  output: LINES,
});

const ADD_NODE = command({
  name: 'add-node',
  aliases: ['add_node'],
  summary: 'Add a node to the configuration',
  help: 'Assigns the lowest unused node ID.',
  examples: ['add-node 10.10.10.3 gamma'],
  effect: 'acts',
  grammar: sequence({ address: word(free('<address>')), name: optional(word(free('<name>'))) }),
  skill: 'administrator',
  async run({ address, name }, session) {
    await changeConfiguration(session, (root) => addNode(root, [address], name));
    return pushReminder(session);
  },
});

const DEL_NODE = command({
  name: 'del-node',
  aliases: ['del_node'],
  summary: 'Remove a node from the configuration',
  help: 'Specify the node by name or address.',
  effect: 'acts',
  grammar: node,
  skill: 'administrator',
  async run(nameOrAddress, session) {
    await changeConfiguration(session, (root) => removeNode(root, nameOrAddress));
    return pushReminder(session);
  },
});

export const COROSYNC = level({
  name: 'corosync',
  summary: 'Corosync configuration',
  help: 'Shows and edits the local corosync.conf, preserving comments and the order of entries.',
  entries: [
    STATUS,
    SHOW,
    GET,
    SET,
    EDIT,
    LOG,
    ADD_NODE,
    DEL_NODE,
    RELOAD,
    PUSH,
    PULL,
    DIFF,
    {
      name: 'link',
      summary: 'Links between the nodes',
      load: async () => (await import('./link.js')).LINK,
    },
  ],
});
