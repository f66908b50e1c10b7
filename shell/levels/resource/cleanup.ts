import { cleanup, nodeNamedIn, type Operation, resourceNamed } from '../../../lib/editing/operations.js';
import { CHECK_OUTPUT } from '../../answer/tools.js';
import { operate } from '../../change/immediate.js';
import { inWordsOf } from '../../change/tool-words.js';
import type { Grammar } from '../../grammar/argument.js';
import { literal } from '../../grammar/expectation.js';
import { type Command, type CommandResult, command } from '../../level.js';
import type { Session } from '../../session.js';
import { selectedOn, selectionAndNode } from '../resource-selection.js';
import { FAILED_FIRST } from './relevant.js';

const SELECTION = selectionAndNode({ isOptional: true, expectation: FAILED_FIRST });

const TARGETS: Grammar<string[]> = {
  usage: `${SELECTION.usage} [force]`,
  read(reader, session) {
    const words = SELECTION.read(reader, session);
    if (!words.includes('force')) reader.expect(literal('force'));
    return words;
  },
};

interface CleanupRequest {
  /** Empty for all resources. */
  readonly ids: readonly string[];
  readonly node: string | undefined;
  readonly force?: boolean;
  readonly isRefresh?: boolean;
}

export async function clean(session: Session, request: CleanupRequest): Promise<CommandResult<never> | undefined> {
  const { ids, force = false, isRefresh } = request;
  const { stateIn } = await import('../../../lib/waiting/waiting.js');
  const client = await session.cib();
  const target = {
    backend: client.backend,
    daemons: session.daemons('crm_resource'),
    shadow: session.env['CIB_shadow'],
  };
  const confirmsStop = (await import('../../../lib/editing/checks.js')).isOverridden('second-copy', session.gateEnv);
  const operation: Operation = async (cib, remarks) => {
    const state = await stateIn(cib, client, session.now());
    const node = request.node === undefined ? undefined : nodeNamedIn(state.cluster, request.node);
    const named = ids.map((id) => [id, resourceNamed(state.cluster, id, 'anonymous')] as const);
    const resources = ids.length > 0 ? new Map(named) : undefined;
    return cleanup(
      state,
      { resources, node, force, confirmsStop, failures: isRefresh ? undefined : {} },
      target,
      remarks,
    );
  };
  return inWordsOf(session, 'crm_resource', (remarks) => operate(session, operation, {}, remarks));
}

const cleanupCommand = (
  name: 'cleanup' | 'refresh',
  about: Pick<Command, 'summary' | 'help' | 'examples' | 'aliases' | 'skill'>,
): Command<string[]> =>
  command({
    ...about,
    name,
    effect: 'edits',
    grammar: TARGETS,
    output: CHECK_OUTPUT,
    async run(words, session) {
      const { ids, node } = await selectedOn(
        session,
        words.filter((text) => text !== 'force'),
        'outermost',
      );
      return clean(session, { ids, node, force: words.includes('force'), isRefresh: name === 'refresh' });
    },
  });

export const CLEANUP = cleanupCommand('cleanup', {
  summary: 'Clean up the failures of resources',
  help: 'Clears the operation history on the nodes where the resource failed, and probes it there again. For a member of a group or clone, it cleans up all members, unless you add `force`. With `--override second-copy`, you confirm that a resource has stopped where it is blocked because its agent cannot probe it. Defaults to all resources.',
  examples: ['cleanup', 'cleanup vip', 'cleanup vip alpha'],
  skill: 'administrator',
});

export const REFRESH = cleanupCommand('refresh', {
  aliases: ['reprobe'],
  summary: 'Refresh the state of resources by probing them again',
  help: 'Clears the operation history, whether or not the resource failed. With `force`, refreshes only the named member of a group or clone. It is refused on an absent node where the resource may still run.',
  examples: ['refresh', 'refresh vip alpha'],
});
