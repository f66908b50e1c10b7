import { Element } from '../../../cib/xml/element.js';
import { nodeNamesIn } from '../../../lib/editing/workspace/nodes.js';
import type { PcsCommand } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { cleaned, freeId } from '../editing/nvset.js';
import { missingNode } from '../node/edit.js';
import { idProblems } from '../output/messages.js';
import { listed } from '../output/text.js';
import { isScore } from '../validation/forms.js';
import { fullPair, STANDALONE_SCORE } from '../validation/ids.js';
import { checkResource, parseTarget, type Target } from './resources.js';

export const DISCOVERIES = ['always', 'exclusive', 'never'];

interface Placing {
  /** Generated if omitted. */
  readonly id?: string;
  readonly node: string;
  readonly score: string;
  readonly more?: readonly (readonly [string, string])[];
}

/** Say how much a resource prefers nodes, in the place of what was said before. */
async function place(context: PcsContext, target: Target, placings: readonly Placing[]): Promise<void> {
  const workspace = await context.workspace();
  const { reports } = context;
  if (!context.isAboutCluster || context.has('force')) {
    reports.warning('Validation for node existence in the cluster will be skipped');
  } else {
    const nodes = new Set(nodeNamesIn(workspace.cib));
    for (const { node } of placings) {
      if (!nodes.has(node)) reports.objection(missingNode(node));
    }
    reports.check('');
  }
  for (const { id, score } of placings) {
    if (!isScore(score)) throw new Refused(`invalid score '${score}', use integer or INFINITY or -INFINITY`);
    const [problem] = id === undefined ? [] : idProblems(id, 'constraint id');
    if (problem !== undefined) throw new Refused(problem);
  }
  if (target.attribute === 'rsc') checkResource(context, workspace.cib, target.value);
  workspace.edit((editor) => {
    const section = editor.section('constraints');
    return placings.map(({ id: given, node, score, more = [] }) => {
      for (const other of section.elements('rsc_location')) {
        const isSame = other.get('node') === node && other.get(target.attribute) === target.value;
        if (other.id !== given && !isSame) continue;
        other.remove();
        editor.ids.delete(other.id ?? '');
      }
      const id = given ?? freeId(editor, cleaned(`location-${target.value}-${node}-${score}`));
      const made = section.append(new Element('rsc_location', { id, [target.attribute]: target.value, node, score }));
      for (const [name, value] of more) made.set(name, value);
      return id;
    });
  });
  await context.commit(workspace);
}

/** `pcs constraint location <resource> prefers` and `avoids`. */
export const preferring = (prefers: boolean): PcsCommand => ({
  syntax: '<node>[=<score>] [<node>[=<score>]]...',
  help:
    `Create location constraints that make a resource ${prefers ? 'prefer' : 'avoid'} nodes. The default score is ` +
    'INFINITY.',
  options: ['f', 'force'],
  async run([resource = '', ...nodes], context) {
    if (nodes.length === 0) throw new CommandLineError();
    const target = parseTarget(resource);
    const placings = nodes.map((word): Placing => {
      const [node = '', ...rest] = word.split('=');
      const given = rest.length === 0 ? 'INFINITY' : rest.join('=');
      // A wrong score is complained of as it was typed
      const score =
        prefers || !isScore(given) ? given : given.startsWith('-') ? given.slice(1) : `-${given.replace('+', '')}`;
      return { node, score };
    });
    await place(context, target, placings);
  },
});

export const addLocation: PcsCommand = {
  syntax: '<id> <resource> <node> score=<score> [resource-discovery=<option>]',
  help: 'Create a location constraint with the given ID, node and score. The resource can be a pattern: regexp%<pattern>.',
  options: ['f', 'force'],
  async run(words, context) {
    const [id = '', resource = '', node = '', ...options] = words;
    if (options.length === 0) throw new CommandLineError();
    const target = parseTarget(resource);
    let score = 'INFINITY';
    if (!options[0]?.includes('=')) {
      score = options.shift() as string;
      context.reports.deprecation(STANDALONE_SCORE);
    }
    const more: (readonly [string, string])[] = [];
    const isForced = context.has('force');
    for (const [name, value] of options.map(fullPair)) {
      if (name === 'score') score = value;
      else if (name !== 'resource-discovery' && !isForced) {
        throw new Refused(`bad option '${name}', use --force to override`);
      } else if (!isForced && !DISCOVERIES.includes(value)) {
        const values = listed(DISCOVERIES);
        throw new Refused(`invalid ${name} value '${value}', allowed values are: ${values}, use --force to override`);
      } else more.push([name, value]);
    }
    await place(context, target, [{ id, node, score, more }]);
  },
};
