/** Searches everything that help knows: commands, options, topics, properties and the installed agents. */

import { CLUSTER_OPTIONS } from '../cib/options/cluster.js';
import type { OptionList } from '../cib/options/option.js';
import { PRIMITIVE_META } from '../cib/options/primitive.js';
import { agentText } from '../cib/view/agent.js';
import { agentFile, installedAgents, ocfDirectory } from '../lib/agents/list.js';
import { clusterNode } from '../lib/os/cluster-node.js';
import type { Environment } from '../lib/os/environment.js';
import { printable } from '../lib/os/logging/printable.js';
import { nodeText } from '../lib/os/node-files.js';
import { namesFor } from './everyday-words.js';
import { type EntryWithPath, isNamed } from './lookup.js';
import { OPTIONS } from './options.js';
import { TOPICS } from './topics.js';

/** A search result. Its name is what the user types to run it or to learn more. */
export interface Match {
  readonly name: string;
  readonly summary: string;
}

const matchOf = ({ path, entry }: EntryWithPath): Match => ({ name: path.join(' '), summary: entry.summary });

const topicMatch = ({ name, summary }: Match): Match => ({ name: `help ${name}`, summary });

const settingsOf = (keyword: string, { options }: OptionList): Match[] =>
  options.flatMap(({ name, alias = [], short }) =>
    [name, alias].flat().map((each) => ({ name: `${keyword} ${each}`, summary: short })),
  );

/** The commands for an everyday word, and those of that name. Without the latter, also whatever mentions the words. */
export function findMatches(entries: readonly EntryWithPath[], words: readonly string[], env: Environment): Match[] {
  const phrase = words.join(' ').toLowerCase();
  const commands = [
    ...entries.map(matchOf),
    ...Object.entries(OPTIONS).map(([name, { help }]) => ({ name: `--${name}`, summary: help })),
  ];
  const everyday = namesFor(phrase).flatMap((name) => commands.filter((each) => each.name === name));
  const named = entries.filter(({ entry }) => isNamed(entry, phrase)).map(matchOf);
  if (named.length > 0) return distinct([...everyday, ...named]);
  const hasWords = (text: string): boolean => words.every((word) => text.toLowerCase().includes(word.toLowerCase()));
  const isMatch = ({ name, summary }: Match): boolean => hasWords(`${name} ${summary}`);
  const agents = agentSummaries(env).filter(isMatch);
  const matches = [
    ...everyday,
    ...[...commands, ...settingsOf('property', CLUSTER_OPTIONS), ...settingsOf('meta', PRIMITIVE_META)].filter(isMatch),
    ...TOPICS.filter(isMatch).map(topicMatch),
    ...agents.map(({ name, summary }) => ({ name: `ra info ${name}`, summary })),
  ];
  if (matches.length > 0) return distinct(matches);
  return [
    ...entries.filter(({ entry }) => 'help' in entry && hasWords(entry.help ?? '')).map(matchOf),
    ...TOPICS.filter(({ text }) => hasWords(text)).map(topicMatch),
  ];
}

const distinct = (matches: readonly Match[]): Match[] => [
  ...new Map(matches.map((each) => [each.name, each])).values(),
];

/** Must precede `findMatches`. */
export const loadAgents = (env: Environment): Promise<void> => clusterNode.load(ocfDirectory(env), '*');

/** The agent's own description precedes those of its parameters. */
const SUMMARY = /<shortdesc[^>]*>([^<]*)<|<parameter\b/;

/** The installed agents. An OCF agent's summary is taken from its script, because running all of them takes seconds. */
function agentSummaries(env: Environment): { readonly name: string; readonly summary: string }[] {
  // The class `service` repeats the others.
  const agents = installedAgents(env).filter(({ standard }) => standard !== 'service');
  return agents.map((agent) => {
    const file = agent.standard === 'ocf' ? agentFile(agent, env) : undefined;
    const summary = SUMMARY.exec((file && nodeText(file)) ?? '')?.[1]
      ?.replace(/\s+/g, ' ')
      .trim();
    return { name: printable(agentText(agent)), summary: printable(summary || 'Installed agent') };
  });
}
