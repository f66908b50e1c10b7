import { HIDDEN, MASK, SECRET as PLACEHOLDER } from '../../../cib/options/secrets.js';
import { CibError } from '../../../cib/result/error.js';
import { resourcesIn } from '../../../cib/view/view.js';
import type { Operation } from '../../../lib/editing/operations.js';
import { committingCib, refuseFaulty } from '../../change/immediate.js';
import { type Grammar, optional, word } from '../../grammar/argument.js';
import { type Expectation, free, oneOf, verbatim } from '../../grammar/expectation.js';
import type { Word } from '../../grammar/words.js';
import { type CommandResult, command, type SecretArgument } from '../../level.js';
import { succeeded } from '../../result.js';
import type { Session } from '../../session.js';
import { askTool, showTool } from '../../tool.js';
import { RESOURCE } from '../arguments.js';
import { ATTRIBUTE_OUTPUT, type Attribute } from '../attributes.js';
import { selectedOne } from '../resource-selection.js';

const ACTIONS = ['set', 'stash', 'unstash', 'delete', 'show', 'check'];
const ACTION = oneOf(`{${ACTIONS.join('|')}}`, ACTIONS);
const PARAMETER: Expectation = { title: '<param>', complete: (sources) => sources.attributes('instance_attributes') };

interface Request extends SecretArgument {
  readonly resource: string;
  /** The subcommand of cibsecret. */
  readonly action: string;
}

const isQuery = ({ action }: Request): boolean => action === 'get' || action === 'check';

const GRAMMAR: Grammar<Request> = {
  usage: `${RESOURCE.title} set <param> [<value>] | ${RESOURCE.title} {${ACTIONS.slice(1).join('|')}} <param>`,
  read(reader, session) {
    const resource = word(RESOURCE).read(reader, session);
    const [action] = reader.need(new RegExp([...ACTIONS, 'get'].join('|')), `Expected ${ACTION.title}`, ACTION);
    const parameter = word(PARAMETER).read(reader, session);
    const nameWord = reader.words[reader.at - 1] as Word;
    const [, name = parameter, assigned] = /^([\w.#-]+)=(.+)$/s.exec(parameter) ?? [];
    const expectation = action === 'set' && !parameter.includes('=') ? verbatim('<value>') : free('<value>');
    const value = assigned ?? optional(word(expectation)).read(reader, session);
    if (!reader.done || (action !== 'set' && value !== undefined)) reader.fail(`Too many arguments to ${action}`);
    const canAsk = session.console.askHidden !== undefined && !session.options.no;
    if (action === 'set' && value === undefined && !canAsk) reader.fail('Missing value argument to set');
    return { resource, action: action === 'show' ? 'get' : action, name, value, nameWord };
  },
};

async function refuseMask(session: Session, id: string, name: string, value: string): Promise<void> {
  const { mayBeMask } = await import('../../../lib/editing/edits.js');
  const workspace = await session.workspace();
  if (mayBeMask(workspace, { name, value, attribute: 'value' }, workspace.find(id)?.element))
    throw new CibError('EINVAL', `the value of ${name} contains the mask ${HIDDEN}: give the real value`);
}

/** cibsecret stores the value before it writes the placeholder, so the commit's own refusal would come too late. */
async function verifyPlaceholder(session: Session, id: string, name: string): Promise<void> {
  const { setAttribute } = await import('../../../lib/editing/edits.js');
  const operation: Operation = async (base) => {
    const cib = base.clone();
    const resource = resourcesIn(cib).find((each) => each.id === id);
    const isSecret = resource?.parameters.definitions(name).some(({ value }) => value === PLACEHOLDER);
    if (resource && !isSecret) setAttribute(resource.element, 'instance_attributes', [name, PLACEHOLDER]);
    return { cib };
  };
  await refuseFaulty(session, operation, 'secret-missing');
}

async function run(request: Request, session: Session): Promise<CommandResult<Attribute> | undefined> {
  const { action, name, value } = request;
  const id = await selectedOne(session, request.resource);
  if (value !== undefined && MASK.test(value)) await refuseMask(session, id, name, value);
  if (!isQuery(request) && (await session.cib()).backend !== 'live')
    throw new CibError('ENOTCONN', `${action} requires a running cluster: the secrets are not part of this CIB`);
  if (action === 'set') await verifyPlaceholder(session, id, name);
  const args = [
    action,
    ...(session.options.force ? ['--force'] : []),
    '--',
    id,
    name,
    ...(value === undefined ? [] : [value]),
  ];
  const input = isQuery(request) ? {} : { cib: () => committingCib(session) };
  if (!session.answer) return succeeded(await showTool(session, 'cibsecret', args, input));
  const { status, elements, errorOutput } = await askTool(session, 'cibsecret', args, input);
  for (const line of errorOutput) session.say(status === 0 ? 'warning' : 'error', line);
  const [stored] = elements[0]?.children ?? [];
  return { failed: status !== 0, ...(stored?.kind === 'text' && { value: { name, value: stored.text } }) };
}

export const SECRET = command({
  name: 'secret',
  summary: 'Manage secret parameters, which are stored outside the CIB',
  help: 'The cluster replicates a secret outside the CIB, which has only a placeholder. On a terminal, `set` without a value asks for it and does not show it. `stash` turns a parameter into a secret, `unstash` moves it back to the CIB, and `check` verifies that it is stored. Adding or removing a placeholder restarts a running resource. A new value of a secret restarts nothing: the agent gets it with its next action.',
  examples: ['secret fence1 set passwd s3cret', 'secret fence1 stash passwd'],
  skill: 'administrator',
  effect: (request) => (isQuery(request) ? 'inspects' : 'operates'),
  printsData: isQuery,
  output: ATTRIBUTE_OUTPUT,
  grammar: GRAMMAR,
  secretIn: (request) => (request.action === 'set' ? request : undefined),
  run,
});
