import { Element } from '../../../cib/xml/element.js';
import { nodeNamesIn } from '../../../lib/editing/edits.js';
import { USE_FORCE } from '../../../lib/pcsd/report-text.js';
import type { PcsCommand } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { freeId, sanitizeId } from '../editing/nvset.js';
import { missingNode } from '../node/edit.js';
import { idProblems } from '../output/messages.js';
import { listed } from '../output/text.js';
import { invalidScore, isScore, warnIfInvalidPattern } from '../validation/forms.js';
import { fullPair, STANDALONE_SCORE } from '../validation/ids.js';
import { checkResource, parseTarget, type Target } from './resources.js';

export const DISCOVERIES = ['always', 'exclusive', 'never'];

interface Preference {
  /** Generated if omitted. */
  readonly id?: string;
  readonly node: string;
  readonly score: string;
  readonly more?: readonly (readonly [string, string])[];
}

/** Create location constraints, replacing those for the same resource and node. */
async function setPreferences(context: PcsContext, target: Target, preferences: readonly Preference[]): Promise<void> {
  const workspace = await context.workspace();
  const { reports } = context;
  if (!context.isAboutCluster || context.has('force')) {
    context.warnOfUnchecked('Validation for node existence in the cluster will be skipped');
  } else {
    const nodes = new Set(nodeNamesIn(workspace.cib));
    for (const { node } of preferences) {
      if (!nodes.has(node)) reports.forceableError(missingNode(node));
    }
    reports.check('');
  }
  for (const { id, score } of preferences) {
    if (!isScore(score)) throw new Refused(invalidScore(score));
    const [problem] = id === undefined ? [] : idProblems(id, 'constraint id');
    if (problem !== undefined) throw new Refused(problem);
  }
  if (target.attribute === 'rsc') checkResource(context, workspace.cib, target.value);
  else warnIfInvalidPattern(reports, target.value.replace(/^!/, ''));
  await context.commitEdit(workspace, (editor) => {
    const section = editor.section('constraints');
    return preferences.map(({ id: given, node, score, more = [] }) => {
      for (const other of section.elements('rsc_location')) {
        const isSame = other.get('node') === node && other.get(target.attribute) === target.value;
        if (other.id !== given && !isSame) continue;
        other.remove();
        editor.ids.delete(other.id ?? '');
      }
      const id = given ?? freeId(editor, sanitizeId(`location-${target.value}-${node}-${score}`));
      const created = section.append(
        new Element('rsc_location', { id, [target.attribute]: target.value, node, score }),
      );
      for (const [name, value] of more) created.set(name, value);
      return id;
    });
  });
}

/** `pcs constraint location <resource> prefers` and `avoids`. */
export const preferenceCommand = (prefers: boolean): PcsCommand => ({
  syntax: '<node>[=<score>] [<node>[=<score>]]...',
  help:
    `Create location constraints that make a resource ${prefers ? 'prefer' : 'avoid'} nodes. The default score is ` +
    'INFINITY.',
  options: ['f', 'force'],
  async run([resource = '', ...nodes], context) {
    if (nodes.length === 0) throw new CommandLineError();
    const target = parseTarget(resource);
    const preferences = nodes.map((word): Preference => {
      const [node = '', ...rest] = word.split('=');
      const given = rest.length === 0 ? 'INFINITY' : rest.join('=');
      // Keep an invalid score unchanged for the error message.
      const score =
        prefers || !isScore(given) ? given : given.startsWith('-') ? given.slice(1) : `-${given.replace('+', '')}`;
      return { node, score };
    });
    await setPreferences(context, target, preferences);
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
        throw new Refused(`bad option '${name}', ${USE_FORCE}`);
      } else if (!isForced && !DISCOVERIES.includes(value)) {
        const values = listed(DISCOVERIES);
        throw new Refused(`invalid ${name} value '${value}', allowed values are: ${values}, ${USE_FORCE}`);
      } else more.push([name, value]);
    }
    await setPreferences(context, target, [{ id, node, score, more }]);
  },
};
