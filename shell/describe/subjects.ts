/** Describes whatever the words of `describe` select. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { unknownIdText } from '../../lib/command/suggest.js';
import { NODE } from '../../lib/editing/objects.js';
import { Configuration } from '../../lib/editing/workspace.js';
import { unpackWithConstraints } from '../../lib/scheduler/dependencies/dependencies.js';
import { isSelector, objectsOf } from '../levels/selector.js';
import { type Description, describe, type Subject } from './description.js';
import { describeObject } from './objects.js';

export interface Question {
  readonly words: readonly string[];
  /** Describe nodes, even if resources have their names. */
  readonly isNode: boolean;
  /** The time for rules, in milliseconds since 1970-01-01 UTC. */
  readonly at: number | undefined;
}

/** The id of a tag names the tag itself, as in `configure show`. */
function subjectsOf(configuration: Configuration, word: string, isNode: boolean): Subject[] {
  const objects = isSelector(word) ? objectsOf(configuration, word) : [];
  const subjects = objects.flatMap(({ kind, id, element }): Subject[] => {
    if (kind === NODE) return [{ id: element.get('uname') ?? id, isNode: true }];
    return isNode && !configuration.isNode(id) ? [] : [{ id, isNode }];
  });
  return subjects.length > 0 ? subjects : [{ id: word, isNode }];
}

/**
 * @param present with its constraints unpacked
 * @param stored the CIB before any upgrade of its schema
 * @throws CibError `ENXIO` if a word selects nothing
 */
export function describeAll(present: Cluster, stored: Element, question: Question, secret?: RegExp): Description[] {
  const { words, at } = question;
  const sources = { present, ruled: at === undefined ? present : unpackWithConstraints(present.cib, at), secret };
  const configuration = new Configuration(stored);
  const subjects = words.flatMap((word) => subjectsOf(configuration, word, question.isNode));
  const descriptions = subjects.map(({ id, isNode }) => {
    const object = isNode ? undefined : configuration.findResource(id);
    const found = describe({ id, isNode }, sources) ?? (object && describeObject(configuration, object, sources));
    if (found) return at === undefined ? found : { ...found, at: new Date(at).toISOString() };
    const others = isNode ? [] : configuration.objects.filter(({ kind }) => kind !== NODE).map((each) => each.id);
    const known = [...others, ...present.nodes.map(({ name }) => name)];
    throw new CibError('ENXIO', unknownIdText(isNode ? ['node'] : ['resource', 'node'], id, known));
  });
  return [...new Map(descriptions.map((each) => [`${each.kind} ${each.id}`, each])).values()];
}
