/** The syntax that the events and expectations of failover tests share. */
import type { NodeReference, ResourceReference } from '../../lib/scenarios/scenario.js';
import type { Reader } from '../grammar/reader.js';
import { NODE, RESOURCE } from '../levels/arguments.js';

export const TASKS = ['start', 'stop', 'promote', 'demote'];

export function oneOf<const Word extends string>(reader: Reader, ...words: readonly Word[]): Word {
  return (
    (reader.keyword(...words) as Word | undefined) ??
    reader.fail(`Expected ${words.join(', ').replace(/, (?=\w+$)/, ' or ')}`)
  );
}

/** Reads all of these words or none, since a node or a resource may have the first one as its name. */
export function acceptPhrase(reader: Reader, text: string): boolean {
  const words = text.split(' ');
  const matches = words.every((word, at) => reader.words[reader.at + at]?.text.toLowerCase() === word);
  if (matches) for (const word of words) reader.keyword(word);
  return matches;
}

export const readId = (reader: Reader): ResourceReference => ({
  id: reader.need(/(?:tag:|type:)?[^:]+/, 'Expected a resource without a role', RESOURCE)[0],
});

export function readResource(reader: Reader): ResourceReference {
  const pattern = /([^:]+)(?::(?:(promoted|master)|(unpromoted|slave)|started))?/i;
  const [, id = '', promoted, unpromoted] = reader.need(
    pattern,
    'Expected <rsc>, <rsc>:Promoted or <rsc>:Unpromoted',
    RESOURCE,
  );
  return { id, role: promoted ? 'promoted' : unpromoted ? 'unpromoted' : undefined };
}

export function readNode(reader: Reader): NodeReference {
  const first = readOneNode(reader);
  const items = [first];
  while (reader.keyword('and')) items.push(readOneNode(reader));
  return items.length > 1 ? { kind: 'list', items } : first;
}

function readOneNode(reader: Reader): NodeReference {
  if (acceptPhrase(reader, 'nodes with')) {
    const [, name = '', value = ''] = reader.need(/([^=]+)=(.+)/, 'Expected <name>=<value>');
    return { kind: 'selection', name, value };
  }
  const kind = reader.keyword('each', 'all', 'that', 'node');
  if (kind === 'each' || kind === 'all' || kind === 'that') {
    oneOf(reader, kind === 'all' ? 'nodes' : 'node');
    return { kind };
  }
  if (kind && reader.keyword('of')) return { kind: 'host', resource: readResource(reader) };
  return { kind: 'name', name: reader.need(/.+/, 'Expected a node', NODE)[0] };
}

export const readOnNode = (reader: Reader): NodeReference | undefined =>
  reader.keyword('on') ? readNode(reader) : undefined;
