import { isTrue } from '../../../cib/options/boolean.js';
import {
  mayBe,
  nodeAttributes,
  overridesOf,
  plainPairs,
  settingsOf,
  transientAttributes,
} from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import { queryCib } from '../../../lib/clients/cib/find.js';
import { dryRunning } from '../../../lib/clients/cib/forced.js';
import { nodeNamed, nodeNamesIn, nodesOf, setAttribute, spelledAsIn } from '../../../lib/editing/edits.js';
import { found } from '../../grammar/expectation.js';
import type { GivenOptions } from '../../grammar/options.js';
import { withOptions } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import { rejection, remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { NODE } from '../arguments.js';
import { beforeRequests, committingCib } from '../edits.js';
import { wholeCib } from '../schedule.js';
import { ALL_NODES } from '../shared-options.js';
import { nodeName } from './names.js';

const OPTIONS = { all: ALL_NODES };
const NODES = '[--all | <node> ...]';
const LIFETIMES = ['reboot', 'forever'];

type Verb = 'standby' | 'online';
type NodeEdit = (cib: Element, node: Element, usedIds: Set<string>) => void;

/** A node, with its transient `standby` before and after an edit. */
interface EditedNode {
  readonly name: string;
  readonly node: Element;
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/**
 * Edit several nodes in one CIB update.
 * @param setsTransient the edit can add a transient `standby`, rather than only change or remove one
 */
async function editNodes(
  session: Session,
  { options: { all }, words }: GivenOptions<typeof OPTIONS>,
  verb: Verb,
  setsTransient: boolean,
  edit: NodeEdit,
): Promise<CommandResult> {
  const named = [...words];
  if (all && named.length > 0) return rejection('invalid', `node.${verb}: Should either use --all or specific node(s)`);
  const { changeCib } = await import('../../../lib/editing/workspace.js');
  const client = await session.cib();
  const current = await queryCib(client);
  const known = nodeNamesIn(current);
  if (!all && named.length === 0) named.push(await nodeName(session));
  const targets = all ? known : named.map((name) => spelledAsIn(known, name) ?? name);
  const unknown = targets.filter((name) => !known.includes(name));
  if (unknown.length > 0) return rejection('not-found', `Node "${unknown.join(', ')}" is not in the cluster`);
  const mayChangeTransient = setsTransient || hasTransientStandby(current);
  const planned = client.backend === 'live' && mayChangeTransient ? editEach(current.clone(), targets, edit) : [];
  const transient = planned.filter(({ before, after }) => before !== after);
  session.change.named = targets;
  await beforeRequests(session);
  const early = await updatedFirst(client, transient, verb);
  if (early.length > 0) await changeCib(dryRunning(client), (cib) => editEach(cib, targets, edit));
  for (const each of early) await updateAttributeManager(session, each);
  let overrides: string[] = [];
  await changeCib(await committingCib(session), (cib) => {
    const value = String(verb === 'standby');
    overrides = editEach(cib, targets, edit).flatMap(({ node, after }) =>
      after === undefined ? overridesOf({ owner: node, kind: 'instance_attributes', name: 'standby', value }) : [],
    );
  });
  for (const each of transient) if (!early.includes(each)) await updateAttributeManager(session, each);
  for (const text of overrides) session.say('warning', text);
  const goals = verb === 'standby' ? targets.map((node) => ({ kind: verb, node })) : [];
  return { ...remarks(...targets.map((name) => `${verb} node ${name}`)), goals };
}

function editEach(cib: Element, names: readonly string[], edit: NodeEdit): EditedNode[] {
  const usedIds = new Set([...cib.walk()].flatMap((element) => element.id ?? []));
  return [...new Set(names)].flatMap((name) => {
    const node = nodeNamed(cib, name);
    if (!node) return [];
    const before = transientStandby(cib, node);
    edit(cib, node, usedIds);
    return { name, node, before, after: transientStandby(cib, node) };
  });
}

/**
 * The attribute manager writes its values back when a command changes the status, so it gets the new ones first, once a
 * dry run has passed. A standby that becomes permanent must last until the CIB has that. On Pacemaker, a dry run
 * does not check ACLs.
 */
async function updatedFirst(client: CibClient, changes: readonly EditedNode[], verb: Verb): Promise<EditedNode[]> {
  const early = changes.filter(({ before, after }) => verb === 'online' || !isTrue(before) || after !== undefined);
  return early.length > 0 && (await client.installedScheduler?.()) ? [] : early;
}

async function updateAttributeManager(session: Session, { name, after }: EditedNode): Promise<void> {
  const change = after ? ['--update', after] : ['--delete'];
  await session.runTool('attrd_updater', ['--node', name, '--name', 'standby', ...change]);
}

const standbyPairs = (owner: Element | undefined): Element[] =>
  owner ? plainPairs(owner, 'instance_attributes', 'standby') : [];

const mayBePermanentlyOn = (node: Element): boolean =>
  mayBe(settingsOf(node, 'instance_attributes').get('standby'), isTrue);

const stateOf = (cib: Element, node: Element): Element | undefined =>
  cib.child('status')?.child('node_state', node.get('id'));

function transientStandby(cib: Element, node: Element): string | undefined {
  const state = stateOf(cib, node);
  return state && transientAttributes(state).usual('standby');
}

const hasTransientStandby = (cib: Element): boolean =>
  (cib.child('status')?.elements('node_state') ?? []).some(
    (state) => transientAttributes(state).usual('standby') !== undefined,
  );

export const STANDBY = command({
  name: 'standby',
  summary: 'Put nodes in standby',
  help: 'Defaults to the local node; `--all` selects all nodes. With `reboot`, standby lasts until the node restarts.',
  examples: ['standby alpha', 'standby alpha reboot', 'standby --all'],
  effect: 'edits',
  grammar: withOptions(OPTIONS, { ...NODE, unlisted: /^(reboot|forever)$/ }, `${NODES} [reboot|forever]`),
  run({ options, words }, session) {
    const lifetime = LIFETIMES.includes(words.at(-1) ?? '') ? words.at(-1) : undefined;
    const nodes = lifetime === undefined ? words : words.slice(0, -1);
    const isPermanent = lifetime !== 'reboot';
    return editNodes(session, { options, words: nodes }, 'standby', !isPermanent, (cib, node, usedIds) => {
      const state = stateOf(cib, node);
      const transient = state?.child('transient_attributes');
      // A permanent `off` does no harm, and its removal would need quorum.
      if (isPermanent || mayBePermanentlyOn(node))
        for (const pair of standbyPairs(isPermanent ? transient : node)) pair.remove();
      if (isPermanent) return setAttribute(node, 'instance_attributes', ['standby', 'on'], usedIds, `nodes-${node.id}`);
      const id = node.get('id') ?? '';
      const status = cib.child('status') ?? cib.append(new Element('status'));
      const nodeState = state ?? status.append(new Element('node_state', { id, uname: node.get('uname') ?? '' }));
      const attributes = transient ?? nodeState.append(new Element('transient_attributes', { id }));
      setAttribute(attributes, 'instance_attributes', ['standby', 'on'], usedIds, `status-${id}`);
    });
  },
});

/** Completions for `online`: the nodes in standby. */
async function standbyNodes(session: Session): Promise<string[]> {
  return nodesOf(await wholeCib(session)).flatMap((node) =>
    mayBe(nodeAttributes(node).get('standby'), isTrue) ? (node.get('uname') ?? []) : [],
  );
}

export const ONLINE = command({
  name: 'online',
  summary: 'Take nodes out of standby',
  help: 'Defaults to the local node; `--all` selects all nodes.',
  effect: 'edits',
  grammar: withOptions(
    OPTIONS,
    found('<node>', ({ session }) => standbyNodes(session)),
    NODES,
  ),
  run: (given, session) =>
    editNodes(session, given, 'online', false, (cib, node, usedIds) => {
      const transient = stateOf(cib, node)?.child('transient_attributes');
      for (const owner of [node, transient]) {
        if (owner && settingsOf(owner, 'instance_attributes').usual('standby') !== undefined)
          setAttribute(owner, 'instance_attributes', ['standby', 'off'], usedIds, `nodes-${node.id}`);
      }
      // A transient `off` would override a later permanent standby. It is only needed against a rule.
      if (!mayBePermanentlyOn(node)) for (const pair of standbyPairs(transient)) pair.remove();
    }),
});
